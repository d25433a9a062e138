"""The names and random choices that all subjects share. Names are few, so that calls often affect the same objects."""

import collections
import json
import random
import uuid
from typing import NamedTuple
from urllib.parse import quote, unquote

KEYS = ["app/", "app/a", "app/ab", "app/a/b", "app/db/url", "app/db/user", "apple", "lock/x", "lock/y", "app/café 1"]
PREFIXES = ["", "app", "app/", "app/a", "app/db/", "lock/", "none/"]
NODES = ["n1", "n2", "n1.example"]
SERVICES = ["web", "web-api", "db"]
GATEWAYS = {"ingress-gateway": "ingress", "terminating-gateway": "egress", "mesh-gateway": "edge"}
TAGS = ["v1", "v2", "primary", "Blue", "1.2.3", "prefix=/a"]
STATUSES = ["passing", "passing", "warning", "critical"]
ADDRESSES = ["127.9.0.1", "127.9.0.2", "127.9.0.3", "::1"]

NODE_FIELDS = {
    "Node": NODES,
    "Address": ADDRESSES,
    "Meta.env": ["prod", "dev"],
    "Meta[]": ["env", "rack"],
    "TaggedAddresses[]": ["wan"],
    "TaggedAddresses.wan": ADDRESSES,
}
SERVICE_FIELDS = {
    "Service": SERVICES,
    "ID": ["web1", "db"],
    "Tags[]": TAGS,
    "Meta.env": ["prod", "dev"],
    "Meta[]": ["env"],
    "Port": [80, 8080],
    "Address": ADDRESSES,
    "Kind": ["", "connect-proxy"],
    "Weights.Passing": [1, 5],
    "EnableTagOverride": [True],
    "TaggedAddresses.wan.Port": [443],
}
CHECK_FIELDS = {
    "Status": STATUSES,
    "CheckID": ["c1", "serfHealth"],
    "ServiceName": SERVICES + [""],
    "ServiceTags[]": TAGS,
    "Node": NODES,
    "Output": ["ok"],
    "Type": ["ttl"],
}
HEALTH_FIELDS = {
    prefix + name: values
    for prefix, fields in [("Node.", NODE_FIELDS), ("Service.", SERVICE_FIELDS), ("Checks.", CHECK_FIELDS)]
    for name, values in fields.items()
}
ROW_FIELDS = {
    "Node": NODES,
    "NodeMeta.env": ["prod"],
    "ServiceName": SERVICES,
    **{"Service" + name: values for name, values in SERVICE_FIELDS.items() if name != "Service"},
}


class Call(NamedTuple):
    """A request. `$s1` stands for the ID that an earlier call bound to `s1`, and `${PATH}` for PATH's ModifyIndex."""

    label: str  # the endpoint, which groups differences
    method: str  # an HTTP method, DNS, or one of the migrations RESTORE and SWAP
    path: str
    body: object = None
    via: str = "server"
    token: str = "root"
    bind: str | None = None

    def __str__(self):
        body = "" if self.body is None else " " + json.dumps(self.body)
        token = "" if self.token == "root" else " as " + self.token
        bind = f" -> ${self.bind}" if self.bind else ""
        return f"{self.via} {self.method} {unquote(self.path)}{body}{token}{bind}"


def fixed_id(name):
    return str(uuid.uuid5(uuid.NAMESPACE_DNS, name))


class Choices(random.Random):
    """The random state of one sequence, whose name is PROFILE:SEED."""

    def __init__(self, sequence, migrate):
        super().__init__(sequence)
        profile = sequence.split(":")[0]
        self.profile, self.made = profile, collections.Counter()
        self.migrate = migrate
        self.mesh, self.local = profile in ("mesh", "sidecars"), profile in ("agent", "sidecars")
        self.services = self.sample(SERVICES, 3 if profile == "routing" else 2)
        self.nodes = self.sample(NODES, 2)
        self.protocol = self.pick("http", "http", "grpc", "tcp")
        # Consul's ingress wildcards can miss a service that has only a proxy, so they need permanent instances.
        self.ingress_wildcards = profile == "mesh" and self.chance(0.5)
        # Each sequence has one kind of check, because Consul ignores a change of only the type.
        self.check_type = self.some(Type="http")
        # The long interval keeps checks from running.
        self.check_kind = self.pick(
            *[{"TTL": "1h"}] * 4,
            {"TCP": "127.0.0.1:1", "Interval": "900h"},
            {"HTTP": "http://127.0.0.1:1/", "Interval": "900h", "Timeout": "2s"},
        )
        # A name keeps its letter case throughout a sequence.
        if profile in ("catalog", "queries", "agent") and self.chance(0.25):
            self.services[0], self.nodes[0] = self.services[0].title(), self.nodes[0].upper()

    def chance(self, p):
        return self.random() < p

    def pick(self, *values):
        return self.choice(values)

    def few(self, values, least=0, most=2):
        """Returns a random selection of the values."""
        return self.sample(values, self.randint(least, min(most, len(values))))

    def some(self, p=0.3, **fields):
        """Keeps each field with probability p."""
        return {name: value for name, value in fields.items() if self.chance(p)}

    def new(self, kind):
        """Returns a variable for the ID of a new object."""
        self.made[kind] += 1
        return f"{kind}{self.made[kind]}"

    def old(self, kind):
        """Refers to one of the last three objects of a kind, which may not exist."""
        return f"${kind}{max(1, self.made[kind] - self.randrange(3))}"

    def index(self, path):
        """Returns an index for a check-and-set, usually the current one."""
        return self.pick(0, 1, *["${" + path + "}"] * 4)

    def name(self):
        return self.choice(self.services)

    def instance(self, name=None):
        return (name or self.name()) + self.pick("", "1")

    def node(self):
        return "client" if self.local else self.choice(self.nodes)

    def meta(self):
        return self.some(0.6, env=self.pick("prod", "dev"), rack=self.pick("r1", ""))

    def get(self, label, name="", *parameters, always=""):
        """Returns a read with some of the parameters."""
        query = "&".join([always] * bool(always) + [each for each in parameters if self.chance(0.22)])
        return Call(
            label,
            "GET",
            f"/v1/{label}" + (f"/{name}" if name or label == "kv" else "") + ("?" + query if query else ""),
        )

    def filter(self, fields):
        """Returns a filter parameter. A field whose name ends in [] is a list or a map."""

        def term():
            name, values = self.choice(list(fields.items()))
            value = self.choice(values)
            if name.endswith("[]"):
                form = self.pick(
                    '"{1}" in {0}', '"{1}" not in {0}', '{0} contains "{1}"', "{0} is empty", "{0} is not empty"
                )
            elif isinstance(value, str):
                form = self.pick(
                    '{0} == "{1}"', '{0} != "{1}"', '{0} matches "^{1}"', '{0} not matches "{1}$"', '"{1}" in {0}'
                )
            else:
                form, value = self.pick("{0} == {1}", "{0} != {1}"), str(value).lower()
            return form.format(name.rstrip("[]"), value)

        return "filter=" + quote(
            self.pick("{}", "{}", "{} and {}", "{} or {}", "not ({} and {})").format(term(), term())
        )
