"""Fails the databases of examples/postgresql under writes. Runs in the example's directory, after its setup.

Clients connect through HAProxy, or through PgBouncer if that is the argument.
"""

import json
import os
import shutil
import signal
import subprocess
import sys
import threading
import time
import urllib.request
from pathlib import Path

DATA = Path("data").resolve()
BIN = max(Path("/usr/lib/postgresql").glob("*/bin"))
TOKEN = Path("server/management.token").read_text().strip()
PROXY = sys.argv[1] if sys.argv[1:] else "HAProxy"
PORT = {"HAProxy": 5441, "PgBouncer": 6432}[PROXY]
AS_POSTGRES = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"]
os.environ.update(PGPASSWORD="app-secret", PGCONNECT_TIMEOUT="2", CONSUL_HTTP_TOKEN=TOKEN)


def run(*command, **options):
    return subprocess.run(command, capture_output=True, text=True, check=False, **options)


def tool(name, *arguments):
    result = run(*AS_POSTGRES, BIN / name, *arguments, cwd=DATA, env={**os.environ, "PGPASSWORD": "standby-secret"})
    assert result.returncode == 0, result


def address(number):
    return f"127.0.0.1{number}"


def api(path, body=None):
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(
        "http://127.0.0.1:8500/v1/" + path, data, {"X-Consul-Token": TOKEN}, method="PUT" if data else "GET"
    )
    with urllib.request.urlopen(request) as response:
        return json.loads(response.read() or "null")


def wait(description, condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, (description, [c["Output"] for c in api("health/state/any")])
        time.sleep(0.1)


def lookup(role):
    return sorted(run("dig", "@127.0.0.1", "-p", "8600", "+short", f"pg-{role}.service.consul").stdout.split())


def wait_for_dns(role, *numbers):
    wait(f"{role} is {numbers}", lambda: lookup(role) == sorted(map(address, numbers)))


def checks(role, number):
    return [c for c in api(f"health/checks/pg-{role}") if c["ServiceID"] == f"pg-{role}-{number}"]


def wait_for_output(role, number, text):
    wait(f"{role} {number} shows {text}", lambda: any(text in c["Output"] for c in checks(role, number)))


def psql(host, port):
    return [BIN / "psql", "-XAtq", "-h", host, "-p", str(port), "-U", "app"]


def write(host, port):
    """Returns the address of the server that accepted the write, or an empty string."""
    try:
        sql = "INSERT INTO log VALUES (inet_server_addr()) RETURNING host(server)"
        return run(*psql(host, port), "-c", sql, timeout=3).stdout.strip()
    except subprocess.TimeoutExpired:
        return ""


def session():
    """Returns an open session through the proxy, or None if it is rejected."""
    command = [*psql("127.0.0.1", PORT), "-c", r"\echo open", "-c", "SELECT pg_sleep(600)"]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    return process if process.stdout.readline() else None


class Writer(threading.Thread):
    """Opens a new connection for each write, and records the servers in order."""

    def __init__(self, through_dns):
        super().__init__(daemon=True)
        self.through_dns, self.servers, self.most_listed, self.stopped = through_dns, [], 0, False
        self.start()

    def run(self):
        while not self.stopped:
            listed = lookup("primary")
            self.most_listed = max(self.most_listed, len(listed))
            targets = [(host, 5440) for host in listed] if self.through_dns else [("127.0.0.1", PORT)]
            self.servers += filter(None, [write(*target) for target in targets])
            time.sleep(0.1)

    def wait_for(self, number, writes=1):
        start = len(self.servers)
        wait(f"writes to {number}", lambda: self.servers[start:].count(address(number)) >= writes)


def start(number):
    tool("pg_ctl", "start", "-D", f"db{number}", "-l", f"db{number}.log", "-o", "-h " + address(number))


def stop(number):
    tool("pg_ctl", "stop", "-D", f"db{number}", "-m", "immediate")


def promote(number):
    tool("pg_ctl", "promote", "-D", f"db{number}")


def configure(number, settings):
    (DATA / f"db{number}/postgresql.auto.conf").write_text(settings)
    tool("pg_ctl", "reload", "-D", f"db{number}")


def rebuild(primary, *numbers):
    for number in numbers:
        stop(number)
    for number in numbers:
        shutil.rmtree(DATA / f"db{number}")
        source = ["-h", address(primary), "-p", "5440", "-U", "standby"]
        tool("pg_basebackup", *source, "-D", f"db{number}", "-N", "-c", "fast")
        (DATA / f"db{number}/standby.signal").touch()
        start(number)
    for number in numbers:
        wait_for_output("replica", number, ", streaming")
    wait_for_dns("replica", *numbers)


def send(number, name):
    postmaster = (DATA / f"db{number}/postmaster.pid").read_text().split()[0]
    os.kill(int(postmaster), name)
    for child in Path(f"/proc/{postmaster}/task/{postmaster}/children").read_text().split():
        run("kill", f"-{name}", child)


def firewall(number, action):
    for direction in "-s", "-d":
        subprocess.run(["iptables", action, "INPUT", direction, address(number), "-j", "DROP"], check=True)


FAULTS = {
    "kill": (stop, start),
    "hang": (lambda n: send(n, signal.SIGSTOP), lambda n: send(n, signal.SIGCONT)),
    "cut off": (lambda n: firewall(n, "-A"), lambda n: firewall(n, "-D")),
    "keep running": (lambda _: None, lambda _: None),
}


def fail_over(fault, old, new):
    begin, end = FAULTS[fault]
    writers = [Writer(through_dns=True), Writer(through_dns=False)]
    for writer in writers:
        writer.wait_for(old)
    open_session = session()
    begin(old)
    promote(new)
    promoted = time.monotonic()
    wait("the proxy closes the old session", lambda: open_session.poll() is not None)
    wait("the proxy reaches the new primary", lambda: write("127.0.0.1", PORT) == address(new))
    print(f"{fault}: {PROXY} moved {time.monotonic() - promoted:.1f} s after the promotion", flush=True)
    for writer in writers:
        writer.wait_for(new)
    end(old)
    wait_for_output("primary", old, "Old primary")
    assert write(address(old), 5440) == address(old)
    assert run("praetor", "status", "pg-primary").returncode != 0
    for writer in writers:
        writer.wait_for(new, 10)
        writer.stopped = True
        writer.join()
        assert writer.most_listed == 1
        assert address(old) not in writer.servers[writer.servers.index(address(new)) :], writer.servers


def full_primary_keeps_its_sessions(primary):
    log = DATA / f"db{primary}.log"
    sessions = list(iter(session, None))

    def probes_are_rejected():
        sessions.extend(filter(None, [session()]))
        return log.read_text().count("monitor FATAL") >= 10

    configure(primary, "log_line_prefix = '%u '")
    wait("the database is full", probes_are_rejected)
    assert lookup("primary") == [address(primary)]
    assert len(api("health/service/pg-primary?passing")) == 1
    assert sessions and all(each.poll() is None for each in sessions)
    for each in sessions:
        each.send_signal(signal.SIGINT)
        each.wait()


def stale_replicas_leave(primary, first, second):
    configure(first, "primary_conninfo = ''")
    wait_for_dns("replica", second)
    assert all(c["Status"] == "passing" for c in checks("replica", second)), "an idle primary causes no lag"
    configure(first, "")
    wait_for_dns("replica", first, second)
    configure(second, "recovery_min_apply_delay = '1h'")
    assert write(address(primary), 5440)
    wait_for_output("replica", second, "Stale replica: lag exceeds MaxLag")
    assert lookup("replica") == [address(first)]
    configure(second, "")
    wait_for_dns("replica", first, second)


def main():
    wait(PROXY, lambda: run(*psql("127.0.0.1", PORT), "-c", "CREATE TABLE log (server inet)").returncode == 0)
    if PROXY == "HAProxy":
        stale_replicas_leave(1, 2, 3)
        full_primary_keeps_its_sessions(1)
    primary = 1
    for fault in FAULTS:
        old, primary = primary, primary % 3 + 1
        fail_over(fault, old, primary)
        rebuild(primary, old, primary % 3 + 1)
    if PROXY != "HAProxy":
        return

    # Two promotions from one timeline tie.
    assert primary == 2
    for number in 3, 1:
        configure(number, "primary_conninfo = ''")
    promote(3)
    wait_for_dns("primary", 3)
    promote(1)
    wait_for_output("primary", 1, "Second primary")
    assert lookup("primary") == [address(3)]
    status = run("praetor", "status", "pg-primary")
    assert status.returncode != 0 and "Second primary" in status.stdout, status

    # The old primary returns only on request.
    for number in 1, 3:
        stop(number)
        wait("the check fails", lambda n=number: [c["Status"] for c in checks("primary", n)] == ["critical"])
    assert lookup("primary") == []
    api("catalog/deregister", {"Node": checks("primary", 2)[0]["Node"], "CheckID": "_excluded:service:pg-primary-2"})
    wait_for_dns("primary", 2)


try:
    main()
finally:
    for pid_file in DATA.glob("*/postmaster.pid"):
        send(pid_file.parent.name[-1], signal.SIGCONT)
