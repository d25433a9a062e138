"""Reads known.txt, whose first paragraph describes the format."""

import json
import re
from pathlib import Path
from typing import NamedTuple

import reasons

HERE = Path(__file__).resolve().parent
# For each kind of line: how its pattern is applied, and to what.
PATTERNS = {
    "match": (re.fullmatch, lambda difference: difference.signature),
    "praetor": (re.fullmatch, lambda difference: json.dumps(difference.mismatch.ours)),
    "consul": (re.fullmatch, lambda difference: json.dumps(difference.mismatch.theirs)),
    "object": (re.search, lambda difference: json.dumps(difference.objects[0])),
    "call": (re.search, lambda difference: str(difference.call)),
    "after": (re.search, lambda difference: str(difference.history)),
    "last": (re.search, lambda difference: str(difference.history).rpartition("\n")[2]),
}
REFERENCE = re.compile(r"@(\w+)@")


class Known(NamedTuple):
    reason: str
    lines: list  # pairs of a key and a value

    def covers(self, difference):
        if difference.breaks_guarantee:
            return False
        groups = {}
        for key, value in self.lines:
            if key == "if":
                if not getattr(reasons, value)(difference):
                    return False
                continue
            apply, subject = PATTERNS[key]
            found = apply(REFERENCE.sub(lambda name: re.escape(groups[name[1]]), value), subject(difference))
            if not found:
                return False
            groups.update(found.groupdict())
        return True


def parse(paragraph, divergence):
    def invalid(problem):
        return ValueError(f"known.txt: {problem}:\n{paragraph}")

    (source, reason), *lines = (line.split(maxsplit=1) for line in paragraph.splitlines() if not line.startswith("#"))
    if source not in ("row", "chance") or [key for key, _ in lines[:3]] != ["match", "praetor", "consul"]:
        raise invalid("a paragraph must start with row or chance, then match, praetor and consul")
    if source == "row" and f"\n| {reason}" not in divergence:
        raise invalid("no row of docs/internals/consul/divergence.md starts with this reason")
    groups = set()
    for key, value in lines:
        if key == "if":
            if not hasattr(reasons, value):
                raise invalid(f"reasons.py has no function {value}")
        elif key not in PATTERNS:
            raise invalid(f"unknown key {key}")
        elif undefined := set(REFERENCE.findall(value)) - groups:
            raise invalid(f"no earlier line has the group {undefined.pop()}")
        else:
            groups.update(re.compile(value).groupindex)
    return Known(reason, lines)


def load():
    divergence = (HERE.parents[2] / "docs/internals/consul/divergence.md").read_text()
    return [parse(paragraph, divergence) for paragraph in (HERE / "known.txt").read_text().split("\n\n")[1:]]
