"""Sends the same random API calls to Praetor and Consul, and fails on a difference that known.txt does not list.

See docs/internals/consul-compatibility.md#differential-tests.
"""

import argparse
import collections
import itertools
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import known
from calls import PROFILES, Generator
from cluster import Cluster
from player import Player
from shrink import shrink


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("praetor")
    add("consul", help="Consul 1.21")
    mode = parser.add_mutually_exclusive_group().add_argument
    mode("--migrate", action="store_true", help="restore Consul's snapshot or swap the client agent in each sequence")
    mode("--mixed", choices=["consul-server", "consul-client"], help="run Consul as one agent of Praetor's cluster")
    add("--calls", type=int, default=10_000, help="the number of calls to compare, without retries and replays")
    add("--seed", default="1")
    add("--profiles", nargs="+", default=list(PROFILES), choices=PROFILES)
    add("--replay", nargs="+", metavar="SEQUENCE", help="run only these sequences, as a report names them")
    add("--shrink", type=float, default=20, help="seconds to spend on reducing each difference")
    add("--patience", type=float, default=10, help="seconds in which a read or a watch must see a write")
    return parser.parse_args()


def report(title, difference):
    print(f"\n{title}: {difference.signature}\n  {difference.detail}")
    print(*(f"    {call}" for call in [*difference.writes, difference.call]), sep="\n", flush=True)


def explore(clusters, accepted, options):
    """Returns whether any sequence failed."""

    def new_player(patience=options.patience):
        return Player(clusters, accepted, patience)

    mode = options.mixed or ("migrate" if options.migrate else "plain")
    generated = (f"{profile}:{mode}.{options.seed}.{n}" for n in itertools.count() for profile in options.profiles)
    counts = collections.Counter({"calls": 0, "sequences": 0, "failed": 0, "not repeated": 0})
    listed, shrunk = collections.Counter(), set()
    for name in options.replay or itertools.takewhile(lambda _: counts["calls"] < options.calls, generated):
        sequence = Generator(name, options.migrate).sequence()
        player = new_player()
        difference = player.play(*sequence)
        counts.update(player.counts, sequences=1)
        listed.update(player.listed)
        if not difference:
            continue
        repeats = new_player().play(*sequence) is not None
        # A periodic sync or a timeout can affect one cluster and not the other, but rarely twice.
        if not repeats and not difference.breaks_guarantee:
            counts["not repeated"] += 1
            report(f"NOT REPEATED {name}", difference)
            continue
        counts["failed"] += 1
        if repeats and difference.signature not in shrunk:
            shrunk.add(difference.signature)
            difference = shrink(lambda: new_player(patience=0.5), difference, options.shrink)
        report(f"FAILED {name}", difference)
    print("\nSequences with known differences:", *(f"{n:5} {reason}" for reason, n in listed.most_common()), sep="\n")
    print(f"differential: {mode}, seed {options.seed}:", ", ".join(f"{n} {name}" for name, n in counts.items()))
    return counts["failed"] > 0


def main():
    options = parse_options()
    search_path = {"PATH": os.environ["PATH"] + ":/usr/sbin"}
    if len(subprocess.check_output(["ip", "-o", "link", "show", "up"], env=search_path).splitlines()) != 1:
        sys.exit("differential: run this in a network namespace that has only loopback")
    accepted, consul = known.load(), options.consul
    agents = {via: consul if options.mixed == "consul-" + via else options.praetor for via in ("server", "client")}
    with (
        tempfile.TemporaryDirectory(prefix="differential") as directory,
        Cluster(1, Path(directory), consul, **agents) as ours,
        Cluster(2, Path(directory), consul, server=consul, client=consul) as theirs,
    ):
        try:
            ours.start()
            theirs.start()
            ours.prepare()
            theirs.prepare()
            return int(explore([ours, theirs], accepted, options))
        except Exception:
            for log in sorted(Path(directory).glob("*.log")):
                print(f"\nThe end of {log.name}:", *log.read_text().splitlines()[-20:], sep="\n")
            raise


if __name__ == "__main__":
    sys.exit(main())
