"""Plays one sequence on both clusters."""

import collections
from concurrent.futures import ThreadPoolExecutor

from cluster import ConsulReplaced
from compare import compare
from difference import Difference
from history import History
from probe import Probe


class Player:
    def __init__(self, clusters, known, patience):
        self.ours, self.theirs = self.clusters = clusters
        self.known, self.patience = known, patience
        self.counts = collections.Counter()
        self.listed = set()  # the reasons of the known differences that occurred
        self.writes = []
        self.history = History()
        self.probes = []

    def play(self, steps, reads, watched=True):
        """Returns the first unlisted difference, or None. Reads that are not watched follow only the last step."""
        with ThreadPoolExecutor() as threads:
            list(threads.map(lambda cluster: cluster.clear(), self.clusters))
        self.probes = [Probe(self, read, watched) for read in reads]
        try:
            return next(self.differences(steps, watched), None)
        except ConsulReplaced:
            self.counts["cut short by Consul"] += 1
            return None
        finally:
            for probe in self.probes:
                probe.close()

    def differences(self, steps, watched):
        if watched:
            yield from self.read(self.probes)
        for write, reads in steps:
            if write.method in ("RESTORE", "SWAP"):
                self.migrate(write)
                self.history = History(*self.history.writes, write)
            else:
                [responses] = self.send(write)
                self.counts["calls"] += 1
                yield from self.unlisted(write, compare(write, responses))
                ours, theirs = (each.status == 200 and each.body is not False for each in responses)
                if ours != theirs:
                    return  # a known difference, after which the states differ
                if responses[0].status != 200:
                    continue
                if ours:
                    self.history = History(*self.history.writes, write)
            self.writes.append(write)
            if watched:
                yield from self.read(self.probes + [Probe(self, read, False) for read in reads])
        if not watched:
            yield from self.read(self.probes)

    def read(self, probes):
        rebuilds = self.counts["rebuilds"]
        for probe, responses in zip(probes, self.send(*[probe.call for probe in probes]), strict=True):
            if self.counts["rebuilds"] != rebuilds:
                [responses] = self.send(probe.call)
            self.counts["calls"] += 1
            yield from probe.check(responses)

    def send(self, *calls):
        """Sends the calls to both clusters at once, and returns a pair of responses for each."""
        pending = [[cluster.api.begin(call) for cluster in self.clusters] for call in calls]
        return [[finish() for finish in pair] for pair in pending]

    def unlisted(self, call, mismatches):
        found = []
        for mismatch in mismatches:
            difference = Difference(call, mismatch, tuple(self.writes), self.history, self.ours.runs_consul("client"))
            if known := next((each for each in self.known if each.covers(difference)), None):
                self.listed.add(known.reason)
            else:
                found.append(difference)
        return found

    def syncs_in_background(self):
        """Returns whether a write so far makes our agents update the catalog after their response."""
        if any(write.method in ("RESTORE", "SWAP") for write in self.writes):
            return True
        labels = [write.label for write in self.writes]
        return any(label.startswith("agent/") for label in labels) and (
            self.ours.runs_consul("client") or any(label.startswith(("agent/reload", "config")) for label in labels)
        )

    def migrate(self, call):
        self.counts["migrations"] += 1
        if call.method == "SWAP":
            self.patience *= 3  # a restarted Consul agent backs off before it reads its proxies' defaults again
            for cluster in self.clusters:
                cluster.restart_client(cluster.executables["client"] if call.path == "back" else cluster.consul)
            for cluster in self.clusters:
                cluster.wait_for_sync()
        else:
            self.rebuild_consul()  # unlike Praetor, Consul refreshes the service name and tags of a restored check
            snapshot = self.theirs.api.snapshot("GET")
            for cluster in self.clusters:
                cluster.restore(snapshot)
            self.ours.api.ids, self.ours.api.variables = dict(self.theirs.api.ids), dict(self.theirs.api.variables)
            self.ours.wait_for_addresses()
        self.forget_indexes()

    def rebuild_consul(self):
        """Makes Consul restore its own snapshot, so that its derived tables no longer depend on the order of writes."""
        self.counts["rebuilds"] += 1
        for cluster in self.clusters:
            if cluster.runs_consul("server"):
                cluster.restore(cluster.api.snapshot("GET"))
        self.forget_indexes()

    def forget_indexes(self):
        for probe in self.probes:
            probe.last = None
