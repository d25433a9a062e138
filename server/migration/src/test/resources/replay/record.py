"""Records a Consul server's Raft log and snapshots under a seeded random workload, for RecordedLogTest.

Usage: python3 record.py CONSUL_BINARY OUTPUT_DIRECTORY SEED ROUNDS WRITES_PER_ROUND

The recordings next to this file have 5 rounds of 120 writes. They come from Consul 1.15.4 and 1.21.4 with seed 1, and
from a build after 1.22.0, which reports 1.23.0-dev, with seed 5, whose last snapshot is omitted.

Writes 0.snap, one more snapshot after each round, and log.gz, which holds the entries as Consul stores them. The server
has ACLs, the service mesh and the log verifier enabled, and imports the services of a second server. An even seed adds
a gateway wildcard and service IDs that differ only in letter case. A replay may stop at those, and at sessions that
update the same check, but must never differ. Every token and key in the output belongs to this throwaway cluster.
"""

import base64
import gzip
import json
import pathlib
import random
import struct
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
import uuid

TOKEN = "11111111-1111-1111-1111-111111111111"
LOCAL, PEER = 18500, 19500
NAMES = ["web", "db", "api", "cache", "legacy", "queue"]
NODES = ["n1", "n2", "n3", "n4", "N1"]
KEYS = ["a", "a/b", "a/b/c", "a/c", "ab", "b", "lock/1", "lock/2", "\u00e9"]
binary, output, seed = sys.argv[1], pathlib.Path(sys.argv[2]), int(sys.argv[3])
unusual = seed % 2 == 0
rng = random.Random(seed)
pick = rng.choice


def call(method, path, body=None, port=LOCAL):
    data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
    url = f"http://127.0.0.1:{port}/v1/" + urllib.request.quote(path, safe="/?&=")
    try:
        with urllib.request.urlopen(urllib.request.Request(url, data, {"X-Consul-Token": TOKEN}, method=method)) as r:
            return r.read()
    except (urllib.error.URLError, ConnectionError):
        return None


def read(path, body=None, method="GET", port=LOCAL):
    return json.loads(call(method, path, body, port) or "null")


def until(action):
    for _ in range(600):
        if result := action():
            return result
        time.sleep(0.1)
    sys.exit("timed out")


def start(directory, name, port):
    ports = {"http": port, "server": port + 1, "serf_lan": port + 2, "grpc_tls": port + 3}
    config = {
        "server": True,
        "bootstrap": True,
        "datacenter": name,
        "node_name": name,
        "bind_addr": "127.0.0.1",
        "data_dir": f"{directory}/{name}",
        "disable_update_check": True,
        "log_level": "error",
        "ports": ports | {"dns": -1, "serf_wan": port + 4},
        "performance": {"raft_multiplier": 1},
        "connect": {"enabled": True},
        "peering": {"enabled": True},
        "acl": {"enabled": True, "default_policy": "allow", "tokens": {"initial_management": TOKEN}},
        "raft_trailing_logs": 1_000_000,
        "raft_logstore": {"backend": "boltdb", "verification": {"enabled": True, "interval": "2s"}},
    }
    path = pathlib.Path(directory, name + ".json")
    path.write_text(json.dumps(config))
    return subprocess.Popen([binary, "agent", "-config-file", path])


def maybe(**fields):
    return {name: value for name, value in fields.items() if rng.random() < 0.3}


def node(key):
    name = pick(NODES)
    number = int(name[1]) if rng.random() < 0.93 else rng.randrange(6)
    fields = {"Node": name, "Address": "10.0.0.1", "ID": str(uuid.UUID(int=number)) if number else ""}
    if rng.random() < 0.15:
        fields |= maybe(Address="10.0.0.2", TaggedAddresses=pick([{}, {"wan": "1.1.1.1"}]), **{key: {"rack": "1"}})
    return fields


def service():
    name = pick(NAMES)
    ids = [name, name, name + "2", name.upper() if unusual else name, "any"]
    fields = {"ID": pick(ids), "Service": name, "Port": 80}
    kind = rng.random()
    if kind < 0.3:
        proxy = {"DestinationServiceName": name} | maybe(
            Config={"n": 1, "s": "x"}, Upstreams=[{"DestinationName": "db", "LocalBindPort": 9}]
        )
        fields |= {"Kind": "connect-proxy", "ID": name + "-proxy", "Service": name + "-proxy", "Proxy": proxy}
    elif kind < 0.4:
        fields |= {"Connect": {"Native": True}}
    elif kind < 0.5:
        gateway = pick(["terminating-gateway", "mesh-gateway"])
        fields |= {"Kind": gateway, "ID": gateway, "Service": gateway}
    if rng.random() < 0.4:
        fields |= maybe(
            Tags=pick([[], ["x"], ["y", "x"]]),
            Meta=pick([{}, {"v": "1"}]),
            Weights={"Passing": pick([0, 1, 3]), "Warning": 1},
            Port=81,
            EnableTagOverride=True,
            TaggedAddresses={pick(["lan", "consul-virtual:old"]): {"Address": "10.1.1.1", "Port": 1}},
        )
    if rng.random() < 0.1:
        fields |= pick([{"SocketPath": pick(["/a", "/b"])}, {"Locality": {"Region": pick(["r1", "r2"])}}])
    if newest and rng.random() < 0.1 and "Kind" not in fields:
        fields |= {"Port": 0, "Ports": [{"Name": "http", "Port": pick([80, 81]), "Default": True}]}
    return fields


def check(name, service_id):
    fields = {"Node": name, "CheckID": pick(["c1", "c2", "C1", "serfHealth"]), "Name": "check"}
    fields["Status"] = pick(["passing"] * 6 + ["warning", "critical", ""])
    if service_id and rng.random() < 0.6:
        fields |= {"CheckID": "service:" + service_id, "ServiceID": service_id}
    if rng.random() < 0.5:
        fields |= maybe(Output="ok", Type="ttl", Interval="5s", Timeout="1s", ExposedPort=1)
    if rng.random() < 0.1:
        fields["Definition"] = {"HTTP": "http://localhost", "Interval": "10s", "Header": {"a": ["b"]}}
    if sessions_set_checks and rng.random() < 0.1:
        fields |= {"CheckID": "by-session", "Type": "session", "Definition": {"SessionName": "s1"}}
    return fields


def register(port=LOCAL):
    body = node("NodeMeta") | maybe(SkipNodeUpdate=True)
    if rng.random() < 0.05 and not oldest:
        body["Locality"] = {"Region": pick(["r1", "r2"])}
    if rng.random() < 0.7:
        body["Service"] = service()
        if oldest:
            body["Service"].pop("Locality", None)
    service_id = body.get("Service", {}).get("ID")
    body |= maybe(Check=check(body["Node"], service_id), Checks=[check(body["Node"], service_id) for _ in range(2)])
    call("PUT", "catalog/register", body, port)


def reregister():
    """Repeats a stored object with at most one change, which Consul may overlook."""
    name = pick(NODES)
    stored, checks = read("catalog/node/" + name), read("health/node/" + name)
    if not stored or not stored["Services"] or not checks:
        return
    body = {"Node": name, "SkipNodeUpdate": True}
    word = pick(["a", "b"])
    kind = rng.random()
    if kind < 0.4:
        changes = [{"Type": word}, {"Interval": word}, {"Timeout": word}, {"ExposedPort": 2}, {"Notes": word}]
        body["Check"] = pick(checks) | pick(changes)
    elif kind < 0.9:
        instance = pick(list(stored["Services"].values()))
        changes = [{}, {"Weights": None}] + ([] if oldest else [{"Locality": {"Region": word}}])
        changes += [{"SocketPath": word}] if "SocketPath" in instance else [{"SocketPath": word, "Port": 0}]
        if instance.get("Ports"):
            changes = [{"Ports": [{"Name": word, "Port": 80, "Default": True}]}]
        body["Service"] = instance | pick(changes)
    elif not oldest:
        fields = stored["Node"]
        body = {key: fields[key] for key in ("ID", "Node", "Address", "TaggedAddresses")}
        body |= {"NodeMeta": fields["Meta"], "Locality": {"Region": word}}
    call("PUT", "catalog/register", body)


def deregister(port=LOCAL):
    name = pick(NODES)
    ids = list((read("catalog/node/" + name, port=port) or {}).get("Services") or ["none"])
    target = pick([{"ServiceID": pick(ids)}] * 6 + [{"CheckID": pick(["c1", "c2", "serfHealth"])}] * 2 + [{}])
    call("PUT", "catalog/deregister", {"Node": name} | target, port)


def session_id():
    return pick([each["ID"] for each in read("session/list") or []] + [str(uuid.UUID(int=9))])


def session():
    if rng.random() < 0.3:
        call("PUT", "session/destroy/" + session_id())
        return
    body = {"Node": pick(NODES), "Name": pick(["s1", "s2"]), "LockDelay": "1ms", "NodeChecks": []}
    body |= maybe(Behavior="delete", TTL="1h", NodeChecks=[pick(["c1", "serfHealth", "by-session"])])
    if rng.random() < 0.2:
        body["ServiceChecks"] = [{"ID": "service:" + pick(NAMES)}]
    call("PUT", "session/create", body)


def index_of(rows):
    return pick([rows[0]["ModifyIndex"] if rows else 0] * 3 + [0, 5])


def key_value():
    key = pick(KEYS)
    cas = f"cas={index_of(read('kv/' + key))}"
    if rng.random() < 0.25:
        call("DELETE", f"kv/{key}?" + pick(["", cas, "recurse"]))
        return
    option = pick(["", "flags=7", cas, "acquire=" + session_id(), "acquire=" + session_id(), "release=" + session_id()])
    call("PUT", f"kv/{key}?{option}", pick([b"", b"1", b"\xff\x00", b"value"]))


def operation():
    kind, name = rng.random(), pick(NODES)
    if kind < 0.5:
        key = pick(KEYS)
        verbs = ["set"] * 8 + ["cas", "lock", "unlock", "get", "get-tree", "get-or-empty", "check-index"]
        verbs += ["check-session", "check-not-exists", "delete", "delete-tree", "delete-cas"]
        value = base64.b64encode(pick([b"", b"1", b"txn"])).decode()
        index = index_of(read("kv/" + key))
        return {"KV": {"Verb": pick(verbs), "Key": key, "Value": value, "Index": index, "Session": session_id()}}
    verb = pick(["set", "set", "set", "cas", "cas", "get", "delete", "delete-cas"])
    if kind < 0.6:
        fields = node("Meta")
        stored = read("catalog/node/" + fields["Node"])
        return {"Node": {"Verb": verb, "Node": fields | {"ModifyIndex": index_of(stored and [stored["Node"]])}}}
    if kind < 0.8:
        fields = service()
        fields.pop("Locality", None)
        stored = ((read("catalog/node/" + name) or {}).get("Services") or {}).get(fields["ID"])
        fields["ModifyIndex"] = index_of(stored and [stored])
        return {"Service": {"Verb": verb, "Node": name, "Service": fields}}
    fields = check(name, pick(NAMES))
    fields = {key: value for key, value in fields.items() if key not in ("Interval", "Timeout")}
    stored = [each for each in read("health/node/" + name) or [] if each["CheckID"] == fields["CheckID"]]
    return {"Check": {"Verb": verb, "Check": fields | {"ModifyIndex": index_of(stored)}}}


def transaction():
    call("PUT", "txn", [operation() for _ in range(rng.randint(1, 3))])


def token():
    ids = [each["AccessorID"] for each in read("acl/tokens") if each["Description"] == "workload"]
    body = {"Description": "workload"} | maybe(
        Policies=[{"Name": "reader"}],
        Roles=[{"Name": "readers"}],
        ServiceIdentities=[{"ServiceName": "web"}],
        NodeIdentities=[{"NodeName": "n1", "Datacenter": "dc1"}],
    )
    if not oldest:
        body |= maybe(TemplatedPolicies=[{"TemplateName": "builtin/service", "TemplateVariables": {"Name": "db"}}])
    action = rng.random()
    if ids and action < 0.6:
        call("DELETE" if action < 0.35 else "PUT", "acl/token/" + pick(ids), body)
    else:
        call("PUT", "acl/token", body | maybe(Local=True, ExpirationTTL="1h"))


def coordinate():
    position = {"Vec": [rng.random() for _ in range(8)], "Error": 1.5, "Adjustment": 0, "Height": 0.1}
    call("PUT", "coordinate/update", {"Node": pick(NODES), "Coord": position})


def agent():
    name = pick(NAMES)
    body = {"Name": name, "Port": 80, "Check": {"TTL": "1h"}} | maybe(Connect={"SidecarService": {}}, Tags=["x"])
    action = pick(["service/register", "service/deregister/" + name, "check/pass/service:" + name])
    call("PUT", "agent/" + action, body)


def leaf():
    call("GET", f"agent/connect/ca/leaf/s{rng.randrange(10**6)}")


def prepare():
    for port in (LOCAL, PEER):
        until(lambda port=port: (read("connect/ca/roots", port=port) or {}).get("Roots"))
    until(lambda: call("PUT", "acl/policy", {"Name": "reader", "Rules": 'key_prefix "" { policy = "read" }'}))
    call("PUT", "acl/role", {"Name": "readers", "Policies": [{"Name": "reader"}]})
    linked = [{"Name": "legacy"}] + ([{"Name": "*"}] if unusual else [])
    for entry in (
        {"Kind": "service-defaults", "Name": "web", "Protocol": "http"},
        {"Kind": "service-intentions", "Name": "db", "Sources": [{"Name": "web", "Action": "allow"}]},
        {"Kind": "terminating-gateway", "Name": "terminating-gateway", "Services": linked},
    ):
        until(lambda entry=entry: call("PUT", "config", entry))
    exported = [{"Name": name, "Consumers": [{"Peer": "dc1"}]} for name in NAMES]
    until(lambda: call("PUT", "config", {"Kind": "exported-services", "Name": "default", "Services": exported}, PEER))
    secret = until(lambda: read("peering/token", {"PeerName": "dc1"}, "POST", PEER))
    until(lambda: call("POST", "peering/establish", {"PeerName": "dc2"} | secret))
    until(lambda: read("peering/dc2")["State"] == "ACTIVE")
    time.sleep(2)


def bolt_rows(data, size, page):
    flags, count = struct.unpack_from("<HH", data, page * size + 8)
    for at in range(page * size + 16, page * size + 16 + 16 * count, 16):
        if flags & 1:
            yield from bolt_rows(data, size, struct.unpack_from("<Q", data, at + 8)[0])
            continue
        _, offset, key, value = struct.unpack_from("<IIII", data, at)
        yield data[at + offset : at + offset + key], data[at + offset + key : at + offset + key + value]


def log_entries(data):
    size = struct.unpack_from("<I", data, 24)[0]
    meta = max((0, size), key=lambda start: struct.unpack_from("<Q", data, start + 64)[0])
    buckets = dict(bolt_rows(data, size, struct.unpack_from("<Q", data, meta + 32)[0]))
    return b"".join(value for _, value in bolt_rows(data, size, struct.unpack_from("<Q", buckets[b"logs"])[0]))


ACTIONS = [key_value] * 12 + [register] * 14 + [deregister] * 6 + [transaction] * 8 + [session] * 6 + [token] * 3
ACTIONS += [reregister] * 12 + [coordinate, agent, agent]
ACTIONS += [lambda: register(PEER)] * 4 + [lambda: deregister(PEER)] * 2

with tempfile.TemporaryDirectory() as scratch:
    servers = [start(scratch, "dc1", LOCAL), start(scratch, "dc2", PEER)]
    try:
        prepare()
        minor = int(read("agent/self")["Config"]["Version"].split(".")[1])
        oldest, sessions_set_checks, newest = minor < 16, minor >= 21, minor >= 22
        output.mkdir(parents=True, exist_ok=True)
        for number in range(int(sys.argv[4]) + 1):
            for _ in range(int(sys.argv[5])):
                pick(ACTIONS)()
            leaf()
            if number == 0:
                call("POST", "query", {"Session": session_id(), "Service": {"Service": "web"}})
            if number == 1:
                time.sleep(5)  # Consul writes coordinates in batches.
            (output / f"{number}.snap").write_bytes(call("GET", "snapshot"))
    finally:
        for server in servers:
            server.kill()
            server.wait()
    log = log_entries(pathlib.Path(scratch, "dc1/raft/raft.db").read_bytes())
    (output / "log.gz").write_bytes(gzip.compress(log, mtime=0))
