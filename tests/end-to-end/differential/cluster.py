"""Runs one server and one client agent on loopback addresses."""

import json
import os
import shutil
import subprocess
import time
from urllib.parse import quote

from calls.base import fixed_id
from client import TOKENS, Client

NARROW_RULES = """
service_prefix "web" { policy = "read" }
node_prefix "" { policy = "read" }
node "n2" { policy = "deny" }
key_prefix "app/" { policy = "read" }
session "client" { policy = "read" }
"""
# An entry comes before the entries that it can depend on.
ENTRY_KINDS = [
    "ingress-gateway",
    "terminating-gateway",
    "service-intentions",
    "service-router",
    "service-splitter",
    "service-resolver",
    "service-defaults",
    "proxy-defaults",
]
# The optimizing compiler would cost more CPU time than it saves.
ENVIRONMENT = {"PRAETOR_JAVA_OPTIONS": "-XX:TieredStopAtLevel=1", "GOGC": "400", **os.environ}


class ConsulReplaced(Exception):
    """Consul's server hung in a restore, as it occasionally does, and its cluster has been replaced by an empty one."""


class Cluster:
    def __init__(self, number, directory, consul, server, client):
        self.directory, self.consul = directory, consul
        self.executables = {"server": server, "client": client}
        self.hosts = {"server": f"127.0.{number}.1", "client": f"127.0.{number}.2"}
        self.api = Client(self.hosts)
        self.processes = {}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for via in self.processes:
            self.kill(via)

    def runs_consul(self, via):
        return self.processes[via].args[0] == self.consul

    def settings(self, via):
        host = self.hosts[via]
        tokens = dict.fromkeys(["initial_management", "agent", "dns"], TOKENS["root"])
        shared = {
            "node_name": via,
            "node_id": fixed_id(via),
            "bind_addr": host,
            "client_addr": host,
            "data_dir": str(self.directory / host),
            "log_level": "warn",
            "disable_update_check": True,
            "disable_coordinates": True,
            "check_update_interval": "0s",
            "limits": {"http_max_conns_per_client": 5000},
            "gossip_lan": {"suspicion_mult": 1000},  # a slow or restarting agent must not be marked as failed
            "acl": {"enabled": True, "default_policy": "deny", "tokens": tokens},
        }
        if via == "client":
            return {**shared, "retry_join": [self.hosts["server"]], "retry_interval": "1s"}
        connect = {"enabled": True, "ca_config": {"cluster_id": fixed_id("mesh")}}
        return {**shared, "server": True, "bootstrap": True, "connect": connect}

    def start(self):
        for via, executable in self.executables.items():
            self.launch(via, executable)

    def launch(self, via, executable):
        settings = self.directory / f"{self.hosts[via]}.json"
        settings.write_text(json.dumps(self.settings(via)))
        with open(settings.with_suffix(".log"), "a") as log:
            command = [executable, "agent", "-config-file", settings]
            self.processes[via] = subprocess.Popen(command, stdout=log, stderr=log, env=ENVIRONMENT)

    def kill(self, via):
        self.processes[via].kill()
        self.processes[via].wait()
        self.api.idle[via].clear()

    def wait_for(self, path, condition, via="client"):
        deadline = time.monotonic() + 300
        while (response := self.api.do("GET", path, via=via)).status != 200 or not condition(response.body):
            if time.monotonic() > deadline or any(each.poll() is not None for each in self.processes.values()):
                raise RuntimeError(f"gave up waiting for {path} on {self.hosts[via]}: {response}")
            time.sleep(0.2)

    def prepare(self):
        """Waits until both agents have synced, and creates the narrow token."""
        self.wait_for(
            "catalog/nodes", lambda nodes: sum(bool(node["TaggedAddresses"]) for node in nodes) == 2, "server"
        )
        self.wait_for("health/state/passing", lambda checks: len(checks) == 2)
        self.wait_for("connect/ca/roots", lambda roots: roots["Roots"])
        self.api.do("PUT", "acl/policy", {"Name": "narrow", "Rules": NARROW_RULES})
        self.api.do("PUT", "acl/token", {"SecretID": TOKENS["narrow"], "Policies": [{"Name": "narrow"}]})

    def restore(self, snapshot):
        is_consul = self.runs_consul("server")
        try:
            self.api.snapshot("PUT", snapshot, timeout=15 if is_consul else 120)
        except TimeoutError:
            if not is_consul:
                raise
            for via, host in self.hosts.items():
                self.kill(via)
                shutil.rmtree(self.directory / host)
            self.start()
            self.prepare()
            raise ConsulReplaced from None

    def restart_client(self, executable):
        """Starts an executable on the client agent's data directory, with a stray check for its sync to remove."""
        self.kill("client")
        self.api.do(
            "PUT", "catalog/register", {"Node": "client", "SkipNodeUpdate": True, "Check": {"Name": "unsynced"}}
        )
        self.launch("client", executable)

    def wait_for_sync(self):
        self.wait_for("health/node/client", lambda checks: all(check["Name"] != "unsynced" for check in checks))

    def wait_for_addresses(self):
        """Waits until the agents have replaced the addresses that came with the other cluster's snapshot."""
        for via, host in self.hosts.items():
            condition = f'Node == "{via}" and Address == "{host}" and TaggedAddresses.wan == "{host}"'
            self.wait_for("catalog/nodes?filter=" + quote(condition), bool)

    def clear(self):
        """Deletes everything that a sequence can create."""
        if self.processes["client"].args[0] != self.executables["client"]:
            self.restart_client(self.executables["client"])
            self.wait_for_sync()
        self.api.ids, self.api.variables = {}, {}
        for kind in ("service", "check"):
            for name in self.rows(f"agent/{kind}s", via="client"):
                self.api.do("PUT", f"agent/{kind}/deregister/{name}", via="client")
        self.clear_data()
        self.clear_entries()
        self.clear_acls()

    def rows(self, path, via="server"):
        response = self.api.do("GET", path, via=via)
        if response.status != 200:
            raise RuntimeError(f"cannot list {path} on {self.hosts[via]}: {response}")
        return response.body or []

    def clear_data(self):
        for session in self.rows("session/list"):
            self.api.do("PUT", "session/destroy/" + session["ID"])
        for query in self.rows("query"):
            self.api.do("DELETE", "query/" + query["ID"])
        for node in self.rows("catalog/nodes"):
            if node["Node"] not in self.hosts:
                self.api.do("PUT", "catalog/deregister", {"Node": node["Node"]})
        self.api.do("DELETE", "kv/?recurse")

    def clear_entries(self):
        entries = [entry for kind in ENTRY_KINDS for entry in self.rows("config/" + kind)]
        for _ in ENTRY_KINDS:
            entries = [
                each for each in entries if self.api.do("DELETE", f"config/{each['Kind']}/{each['Name']}").status != 200
            ]
            # Resolvers can depend on each other's subsets, so remove their references first.
            for entry in entries:
                if entry["Kind"] == "service-resolver":
                    self.api.do("PUT", "config", {key: entry.get(key) for key in ("Kind", "Name", "Subsets")})
        if entries:
            raise RuntimeError(f"cannot delete these config entries on {self.hosts['server']}: {entries}")

    def clear_acls(self):
        kept = {}
        for kind, plural in [("token", "tokens"), ("role", "roles"), ("policy", "policies")]:
            for row in self.rows("acl/" + plural):
                identity = row.get("ID") or row["AccessorID"]
                if (
                    identity.startswith("00000000")
                    or row.get("Name") == "narrow"
                    or row.get("SecretID") in TOKENS.values()
                ):
                    kept[identity] = "built-in"
                else:
                    self.api.do("DELETE", f"acl/{kind}/{identity}")
        self.api.variables = kept
