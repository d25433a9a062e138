"""Applications that use the local agent throughout the lifecycle test.

workload.py run                     runs them, and appends each outcome to workload.log
workload.py checkpoint [NAME...]    waits for each to succeed again; only the named ones may have been unavailable
workload.py verify                  checks that every acknowledged write is stored
"""

import base64
import http.client
import itertools
import json
import os
import subprocess
import sys
import threading
import time
from pathlib import Path

LOG = Path("workload.log")
CHECKED = Path("workload.checked")
NAMES = {"writes", "watch", "lock", "dns", "traffic"}


class Unavailable(Exception):
    """A request failed. Any other exception is a wrong result, which no step of the test excuses."""


def request(port, method, path, body=None):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
    try:
        connection.request(method, path, body, {"X-Consul-Token": os.environ["APP"]} if port == 8500 else {})
        response = connection.getresponse()
        text = response.read().decode()
    except (OSError, http.client.HTTPException) as error:
        raise Unavailable(repr(error)) from error
    finally:
        connection.close()
    # An agent that reaches no server denies the tokens that it has not cached.
    if response.status >= 500 or "primary-dc-down" in text:
        raise Unavailable(f"{response.status} {text}")
    assert response.status == 200, f"{path}: {response.status} {text}"
    return text


def api(method, path, body=None):
    return json.loads(request(8500, method, "/v1/" + path, body))


class Applications:
    """Each of NAMES is a method that has its own thread."""

    def __init__(self):
        self.numbers = itertools.count(1)
        self.index = 0
        self.writes()
        # Without serfHealth, so that the lock does not depend on how fast the agent restarts.
        session = json.dumps({"TTL": "120s", "NodeChecks": [], "LockDelay": "0s"})
        self.holder, self.rival = (api("PUT", "session/create", session)["ID"] for _ in range(2))
        assert api("PUT", f"kv/app/lock?acquire={self.holder}")

    def writes(self):
        number = str(next(self.numbers))
        assert api("PUT", f"kv/app/writes/{number}", number)
        assert api("PUT", "kv/app/latest", number)
        return number

    def watch(self):
        index = self.index
        while index == self.index:
            index = api("GET", f"kv/app/latest?index={index}&wait=5m")[0]["ModifyIndex"]
        assert index > self.index, f"the index went from {self.index} to {index}"
        self.index = index

    def lock(self):
        for session in self.holder, self.rival:
            api("PUT", f"session/renew/{session}")
        assert not api("PUT", f"kv/app/lock?acquire={self.rival}"), "the lock was lost"

    def dns(self):
        query = ["dig", "@127.0.0.1", "-p", "8600", "+time=10", "api.service.consul"]
        response = subprocess.run(query, capture_output=True, text=True).stdout
        if "10.0.0.4" not in response:
            raise Unavailable(response)

    def traffic(self):
        assert request(9191, "GET", "/") == "hello\n"


def repeat(step):
    while True:
        try:
            outcome, detail = "ok", step()
        except Unavailable as error:
            outcome, detail = "unavailable", str(error)
        except Exception as error:
            outcome, detail = "wrong", repr(error)
        with LOG.open("a") as log:
            log.write(json.dumps([step.__name__, outcome, detail, time.strftime("%T")]) + "\n")
        time.sleep(0.25)


def outcomes():
    # The last line may be incomplete.
    return [json.loads(line) for line in LOG.read_text().split("\n")[:-1]] if LOG.exists() else []


def run():
    applications = Applications()
    for name in NAMES:
        threading.Thread(target=repeat, args=[getattr(applications, name)]).start()


def checkpoint(*interrupted):
    start = len(outcomes())
    deadline = time.monotonic() + 120
    stuck = NAMES
    while stuck and time.monotonic() < deadline:
        time.sleep(0.2)
        log = outcomes()
        stuck = [name for name in NAMES if [entry[1] for entry in log[start:] if entry[0] == name][-3:] != ["ok"] * 3]
    checked = int(CHECKED.read_text()) if CHECKED.exists() else 0
    CHECKED.write_text(str(len(log)))
    # A busy machine can cause an election at any time, which fails the requests that are on their way to the leader.
    excused = {"writes", "watch", "lock", *interrupted}.difference(stuck)
    failures = [entry for entry in log[checked:] if entry[1] == "wrong" or entry[1] != "ok" and entry[0] not in excused]
    assert not stuck and not failures, f"stuck: {stuck}; {len(failures)} failures: {failures[:5]}"


def verify():
    acknowledged = [entry[2] for entry in outcomes() if entry[:2] == ["writes", "ok"]]
    rows = api("GET", "kv/app/writes/?recurse&consistent")
    stored = {row["Key"]: base64.b64decode(row["Value"]).decode() for row in rows}
    lost = [number for number in acknowledged if stored.get(f"app/writes/{number}") != number]
    assert acknowledged and not lost, f"lost {lost} of {len(acknowledged)} writes"
    print(f"{len(acknowledged)} acknowledged writes are stored")


{"run": run, "checkpoint": checkpoint, "verify": verify}[sys.argv[1]](*sys.argv[2:])
