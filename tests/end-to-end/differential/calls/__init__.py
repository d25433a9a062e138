"""Generates sequences of ordinary API calls."""

from typing import NamedTuple

from .acl import AclCalls
from .agent import AgentCalls
from .base import Call
from .catalog import CatalogCalls
from .kv import KvCalls
from .mesh import MeshCalls
from .queries import QueryCalls

WRITES = 40
WATCHED_READS = 6
READS_PER_WRITE = 2

# The methods that generate the writes and the reads of each profile. A repeated name is more frequent.
PROFILES = {
    "kv": ("kv kv kv lock lock session kv_txn kv_txn", "read_kv read_kv read_kv read_session"),
    "sessions": (
        "session session lock lock register register deregister catalog_txn query",
        "read_kv read_session read_session read_query",
    ),
    "catalog": (
        "register register register deregister catalog_txn",
        "read_catalog read_health read_health dns read_ui",
    ),
    "agent": (
        "agent_service agent_service agent_check agent_update agent_update agent_remove session",
        "read_agent read_agent read_catalog read_health dns read_session",
    ),
    "queries": ("register register deregister query", "read_query read_query dns"),
    "acl": ("policy policy role token token", "read_acl"),
    "permissions": (
        "grant kv kv_txn lock session register register deregister query intention",
        "read_kv read_catalog read_health read_session read_query read_ui read_intentions",
    ),
    "routing": ("defaults defaults routing routing routing routing remove_entry", "read_config read_chain read_chain"),
    "intentions": (
        "defaults intention intention intention remove_entry",
        "read_config read_intentions read_intentions",
    ),
    "mesh": (
        "register register register deregister gateway gateway defaults intention remove_entry",
        "read_mesh read_mesh read_mesh read_ui dns",
    ),
    "sidecars": (
        "agent_service agent_service agent_update agent_remove defaults remove_entry",
        "read_agent read_agent read_mesh read_catalog",
    ),
}


class Step(NamedTuple):
    write: Call
    reads: tuple = ()  # sent once, after the write


class Generator(AclCalls, AgentCalls, CatalogCalls, KvCalls, MeshCalls, QueryCalls):
    def sequence(self):
        """Returns the steps, and the reads to repeat after each of them."""
        watched = [self.read() for _ in range(WATCHED_READS)]
        writes = self.preamble() + [self.write() for _ in range(WRITES)]
        if self.migrate and self.local:
            writes.insert(WRITES // 2, Call("", "SWAP", "to Consul", via="client"))
            writes.insert(WRITES * 2 // 3, Call("", "SWAP", "back", via="client"))
        elif self.migrate:
            writes.insert(WRITES * 2 // 3, Call("", "RESTORE", "Consul's snapshot"))
        return [Step(write, tuple(self.read() for _ in range(READS_PER_WRITE))) for write in writes], watched

    def preamble(self):
        if self.profile == "permissions":
            return [
                self.grant()._replace(path="/v1/acl/policy", bind="p0"),
                Call("acl/token", "PUT", "/v1/acl/token", {"Policies": [{"Name": "user"}]}, bind="t0"),
            ]
        calls = [self.permanent_instance(name) for name in self.services if self.ingress_wildcards]
        if self.profile in ("routing", "intentions", "mesh") and self.chance(0.7):
            calls.append(self.entry("proxy-defaults", "global", Config={"protocol": self.protocol}))
        return calls

    def write(self):
        return self.route(getattr(self, self.choice(PROFILES[self.profile][0].split()))())

    def read(self):
        return self.route(getattr(self, self.choice(PROFILES[self.profile][1].split()))())

    def route(self, call):
        """Chooses the agent and the token. Tokens that change go to the server, which does not cache them."""
        reads = call.method == "GET"
        if self.profile == "permissions" and "acl" not in call.label and self.chance(0.9 if reads else 0.4):
            return call._replace(token="$secret_t0")
        via = "client" if call.label.startswith("agent") or self.local and not reads or self.chance(0.6) else "server"
        return call._replace(via=via, token="narrow" if reads and self.chance(0.12) else "root")
