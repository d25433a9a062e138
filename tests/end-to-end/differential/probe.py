"""Compares the results of one read, and checks how its indexes and a blocking query follow the writes."""

import re
import time

from client import Watch
from compare import Mismatch, compare, content, indexed_objects, mismatches, view, without_empty

# Consul serves these from tables that it updates at each write, and builds again at a restore.
DERIVED = re.compile(
    r"gateway-services|service-topology|ui/services|(health|catalog)/(connect|ingress)|\.(connect|ingress)\.|usage"
)
# An agent's sync cannot change these results.
NOT_SYNCED = re.compile(r"kv|acl/|config|connect/intentions|discovery-chain")


class Probe:
    def __init__(self, player, call, watched):
        self.player, self.call = player, call
        self.watched = (
            watched and "$" not in call.path + call.token and not re.search("execute|explain|usage", call.path)
        )
        self.last = None
        self.watches = []

    def check(self, responses):
        """Returns the unlisted differences."""
        if responses == self.last:
            return []
        responses, found = self.settle(responses)
        if not found:
            found = self.player.unlisted(self.call, self.check_key_index(responses))
        if not found and self.watched:
            found = self.player.unlisted(self.call, self.follow(responses))
        self.last = responses
        return found

    def may_lag(self):
        """Returns whether our result may still change after the last write has returned."""
        call = self.call
        if call.method == "DNS" or re.search(r"[?&]stale\b", call.path):
            return True
        if self.player.ours.runs_consul("server") and DERIVED.search(call.path):
            return True
        return self.player.syncs_in_background() and not NOT_SYNCED.match(call.label)

    def settle(self, responses):
        """Repeats the read while the results differ, because Consul's can lag behind a write, and some are shuffled."""
        deadline, pause = time.monotonic() + self.player.patience, 0.005
        may_rebuild = DERIVED.search(self.call.path)
        while (found := self.player.unlisted(self.call, compare(self.call, responses))) and time.monotonic() < deadline:
            time.sleep(pause)
            pause *= 1.4
            rebuilds = may_rebuild and pause > 0.025
            if rebuilds:
                may_rebuild = False
                self.player.rebuild_consul()
            before, [responses] = responses, self.player.send(self.call)
            late = next(mismatches(view(self.call, before[0], True), view(self.call, responses[0], True)), None)
            if late and not self.may_lag():
                stale = Mismatch("stale-read", {late.kind: late.ours, "later": late.theirs}, "(not compared)")
                return responses, self.player.unlisted(self.call, [stale])
            if rebuilds and not late and content(before[1]) != content(responses[1]):
                if stale := self.player.unlisted(self.call, [Mismatch("stale-in-consul", "stays", "changes")]):
                    return responses, stale
        return responses, found

    def check_key_index(self, responses):
        if self.call.label == "kv" and not re.search("recurse|keys|raw", self.call.path):
            ours, theirs = (each.status != 200 or each.body[0]["ModifyIndex"] == each.index for each in responses)
            if theirs and not ours:
                yield Mismatch("header-is-not-ModifyIndex", *[[each.index, each.body] for each in responses])

    def follow(self, responses):
        last = self.last
        if not last or not all(each.index for each in last + responses):
            self.watch(responses)
            return
        pairs = list(zip(last, responses, strict=True))
        indexes = [[old.index, new.index] for old, new in pairs]
        ours_rose, theirs_rose = (new.index > old.index for old, new in pairs)
        ours_fell, theirs_fell = (new.index < old.index for old, new in pairs)
        if content(last[0]) != content(responses[0]):
            self.player.counts["changes watched"] += 1
            if ours_rose:
                yield from self.check_watch(responses)
            else:
                self.watch(responses)
                if theirs_rose or not self.player.ours.runs_consul("server"):
                    yield Mismatch("index-stays", *indexes)
        elif ours_fell and not theirs_fell:
            yield Mismatch("index-falls", *indexes)
        # After a known difference in the objects, their indexes differ too.
        if not any(compare(self.call, last)) and not any(compare(self.call, responses)):
            yield from self.compare_object_indexes(last, responses)

    def compare_object_indexes(self, last, responses):
        if "merge-central-config" in self.call.path:
            return  # the result changes before the agent has written the instance again
        before, after = ([dict(indexed_objects(each.body)) for each in pair] for pair in (last, responses))
        for place in sorted(set(before[0]).intersection(before[1], *after)):
            field = place[-1]
            ours_moved, theirs_moved = (
                old[place][field] != new[place][field] for old, new in zip(before, after, strict=True)
            )
            if ours_moved != theirs_moved:
                same = without_empty(before[0][place]) == without_empty(after[0][place])
                yield Mismatch(
                    f"{field}-of-{'unchanged' if same else 'changed'}",
                    *("moves" if moved else "stays" for moved in (ours_moved, theirs_moved)),
                    ((after[0][place], after[1][place]),),
                )

    def watch(self, responses):
        """Watches our cluster, and also Consul's if one of our agents is Consul, whose watches miss some changes."""
        self.close()
        if all(each.index for each in responses):
            self.watches = [Watch(self.player.ours.api, self.call, responses[0])]
            if self.player.ours.runs_consul("server") or self.player.ours.runs_consul(self.call.via):
                self.watches.append(Watch(self.player.theirs.api, self.call, responses[1]))

    def check_watch(self, responses):
        ours, *controls = self.watches
        started = time.monotonic()
        while stale := next(mismatches(content(ours.response), content(responses[0])), None):
            waited = time.monotonic() - started
            if waited > 1 and any(content(each.response) != content(responses[1]) for each in controls):
                self.watch(responses)
                return
            if waited > self.player.patience:
                self.watch(responses)
                yield Mismatch("watch-misses", {stale.kind: stale.ours, "in a read": stale.theirs}, "(not compared)")
                return
            if waited > 0.2:  # a background sync may have changed the result again
                [responses] = self.player.send(self.call)
            ours.poll(0.2)
            for control in controls:
                control.poll(0)

    def close(self):
        for watch in self.watches:
            watch.connection.close()
        self.watches = []
