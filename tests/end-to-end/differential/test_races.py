"""Checks that the tester fails on a race that happens only once, using clusters that return scripted responses."""

import argparse
import contextlib
import io
import socket
import unittest

from calls import Step
from calls.base import Call
from client import Response
from differential import explore
from player import Player

OLD, NEW = Response(200, ["old"], 5), Response(200, ["new"], 6)


class FakeCluster:
    """Is also its own client, and the connection of a watch that never fires."""

    def __init__(self, sock, respond):
        self.api, self.sock, self.respond = self, sock, respond
        self.sequences = self.writes = self.reads = 0  # `reads` counts those since the last write

    def clear(self):
        self.sequences += 1
        self.writes = self.reads = 0

    def begin(self, call):
        if call.method == "GET":
            self.reads += 1
            response = self.respond(self)
        else:
            self.writes, self.reads = self.writes + 1, 0
            response = Response(200, True)
        return lambda: response

    def runs_consul(self, via):
        return False

    def connect(self, via):
        return self

    def send(self, connection, call):
        pass

    def close(self):
        pass


def lagging(cluster):
    return OLD if cluster.reads == 1 else NEW


class RacesTest(unittest.TestCase):
    def clusters(self, *responders):
        sock, peer = socket.socketpair()
        self.addCleanup(sock.close)
        self.addCleanup(peer.close)
        return [FakeCluster(sock, respond) for respond in responders]

    def explore(self, ours, theirs):
        """Returns whether the run fails, and its report. The responders apply after a write, and not in a replay."""

        def once(respond):
            return lambda cluster: respond(cluster) if cluster.sequences == 1 and cluster.writes else OLD

        options = argparse.Namespace(
            replay=["acl:plain.1.0"], profiles=[], mixed=None, migrate=False, seed=1, patience=0.05, shrink=0
        )
        with contextlib.redirect_stdout(io.StringIO()) as report:
            return explore(self.clusters(once(ours), once(theirs)), [], options), report.getvalue()

    def assert_fails_at_once(self, kind, ours, theirs):
        failed, report = self.explore(ours, theirs)
        self.assertRegex(report, f"FAILED .* {kind}\n")
        self.assertTrue(failed)

    def read_after_write(self, path, ours, theirs, write="kv"):
        """Returns the kind of the difference, or None."""
        player = Player(self.clusters(ours, theirs), [], patience=60)
        read = Call(path.split("?")[0], "GET", "/v1/" + path)
        difference = player.play([Step(Call(write, "PUT", "/v1/" + write))], [read], watched=False)
        return difference and difference.mismatch.kind

    def test_falling_index_fails_at_once(self):
        self.assert_fails_at_once("index-falls", lambda _: OLD._replace(index=4), lambda _: OLD)

    def test_change_without_a_new_index_fails_at_once(self):
        self.assert_fails_at_once("index-stays", lambda _: NEW._replace(index=OLD.index), lambda _: NEW)

    def test_missed_watch_fails_at_once(self):
        self.assert_fails_at_once("watch-misses", lambda _: NEW, lambda _: NEW)

    def test_other_difference_must_repeat(self):
        failed, report = self.explore(lambda _: OLD, lambda _: NEW)
        self.assertIn("NOT REPEATED", report)
        self.assertFalse(failed)

    def test_retry_does_not_hide_a_stale_read(self):
        self.assertEqual(self.read_after_write("catalog/nodes", lagging, lambda _: NEW), "stale-read")
        self.assertEqual(
            self.read_after_write("catalog/nodes", lagging, lambda _: NEW, "agent/service/register"), "stale-read"
        )

    def test_consul_may_lag(self):
        self.assertIsNone(self.read_after_write("catalog/nodes", lambda _: NEW, lagging))

    def test_stale_mode_may_lag(self):
        self.assertIsNone(self.read_after_write("catalog/nodes?stale", lagging, lambda _: NEW))

    def test_only_the_catalog_may_lag_behind_a_reload(self):
        self.assertIsNone(self.read_after_write("catalog/nodes", lagging, lambda _: NEW, "agent/reload"))
        self.assertEqual(self.read_after_write("acl/roles", lagging, lambda _: NEW, "agent/reload"), "stale-read")
