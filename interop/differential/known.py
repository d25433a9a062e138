"""Reads known.txt, whose first paragraph describes the format."""

import re
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent


class Known(NamedTuple):
    reason: str
    patterns: list
    conditions: list

    def covers(self, difference):
        line = f"{difference.signature}: {difference.detail} <- {difference.call}"
        if not any(pattern.match(line) for pattern in self.patterns):
            return False
        history = "\n".join(map(str, difference.writes))
        return all(condition.search(history) for condition in self.conditions)


def load():
    divergence = (HERE.parent.parent / "spec/divergence.md").read_text()
    known = []
    for paragraph in (HERE / "known.txt").read_text().split("\n\n"):
        fields = {"row": [], "chance": [], "match": [], "after": []}
        for line in paragraph.splitlines():
            if not line.startswith("#"):
                key, value = line.split(maxsplit=1)
                fields[key].append(value)
        if not fields["match"]:
            continue
        reasons = fields["row"] + fields["chance"]
        if len(reasons) != 1:
            raise ValueError(f"known.txt: this paragraph needs exactly one row or chance:\n{paragraph}")
        if fields["row"] and f"\n| {reasons[0]}" not in divergence:
            raise ValueError(f"known.txt: no row of spec/divergence.md starts with: {reasons[0]}")
        known.append(Known(reasons[0], [*map(re.compile, fields["match"])], [*map(re.compile, fields["after"])]))
    return known
