"""A mismatch between the clusters, with the calls that led to it."""

import json
from typing import NamedTuple

from calls.base import Call
from compare import Mismatch
from history import History

# These break a guarantee to clients. Races cause them, so they need not repeat, and known.txt cannot accept them.
GUARANTEES = ("watch-misses", "index-falls", "index-stays", "stale-read")


class Difference(NamedTuple):
    call: Call
    mismatch: Mismatch
    writes: tuple  # the writes before the call that returned 200, including those whose check-and-set failed
    history: History  # the writes that took effect
    client_is_consul: bool = False  # in the cluster under test

    @property
    def signature(self):
        return f"{self.call.method} {self.call.label} {self.mismatch.kind}"

    @property
    def breaks_guarantee(self):
        return self.mismatch.kind in GUARANTEES

    @property
    def objects(self):
        """Returns the innermost object around each of the values."""
        return self.mismatch.parents[-1] if self.mismatch.parents else ({}, {})

    @property
    def bodies(self):
        """Returns both response bodies, if a field of a response differs."""
        return [each["body"] for each in self.mismatch.parents[0]]

    @property
    def detail(self):
        values = f"praetor {json.dumps(self.mismatch.ours)} | consul {json.dumps(self.mismatch.theirs)}"
        return values + (f" | in {json.dumps(self.objects[0])}" if self.mismatch.parents else "")
