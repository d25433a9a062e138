"""Calls for the catalog, health and DNS."""

from urllib.parse import quote

from .base import (
    ADDRESSES,
    CHECK_FIELDS,
    GATEWAYS,
    HEALTH_FIELDS,
    NODE_FIELDS,
    ROW_FIELDS,
    SERVICE_FIELDS,
    SERVICES,
    STATUSES,
    TAGS,
    Call,
    Choices,
    fixed_id,
)


class CatalogCalls(Choices):
    def node_fields(self, node):
        identity = self.choice(self.nodes) if self.chance(0.1) else node  # another node's ID renames it
        return {
            "Node": node,
            "Address": self.pick(*ADDRESSES, "host.example.test")
            if self.chance(0.3)
            else ADDRESSES[self.nodes.index(node)],
            **self.some(ID=fixed_id(identity), TaggedAddresses={self.pick("wan", "lan", "lan_ipv4"): "127.9.0.3"}),
        }

    def service_fields(self, name_field, plain=False):
        name = self.name()
        fields = {
            name_field: name,
            **self.some(
                0.7,
                ID=self.instance(name if self.local or self.mesh or self.chance(0.9) else None),
                Port=self.pick(80, 8080),
                Tags=self.few(TAGS),
            ),
            **self.some(Address=self.choice(ADDRESSES + ["db.example.test"] * (not self.mesh)), Meta=self.meta()),
            **self.some(
                0.12,
                Weights={"Passing": 5, "Warning": self.pick(0, 2)},
                TaggedAddresses={self.pick("wan", "lan"): {"Address": "127.9.0.2", "Port": 443}},
                EnableTagOverride=not self.local,
            ),
        }
        if name == "db":
            # Constant, because both programs store a new locality only along with another change.
            fields["Locality"] = {"Region": "west", "Zone": "a"}
        if self.profile == "mesh":
            # Constant, because Consul copies changed tags to old checks when it rebuilds its tables.
            fields["Tags"] = ["v1"]
        kind = self.pick("", "", "proxy", "proxy", "native", "gateway") if self.mesh and not plain else ""
        # Consul adds the default checks to every sidecar service when it restarts.
        if kind == "proxy" and self.local and not self.migrate and self.chance(0.7):
            fields.update(
                Port=80,
                Connect={
                    "SidecarService": {
                        "Check": self.check_definition(),
                        **self.some(0.4, Proxy=self.proxy(), Tags=["mesh"], Port=22000, Meta=self.meta()),
                    }
                },
            )
        elif kind == "proxy":
            fields.update(
                {name_field: name + "-sidecar-proxy"},
                ID=self.instance(name) + "-sidecar-proxy",
                Kind="connect-proxy",
                Port=21500,
                Proxy={"DestinationServiceName": name, **self.some(DestinationServiceID=name), **self.proxy()},
            )
        elif kind == "native":
            fields.update(Port=80, Connect={"Native": True})
        elif kind == "gateway":
            kind, name = self.choice(list(GATEWAYS.items()))
            fields.update({name_field: name}, ID=name, Kind=kind, Port=8443)
        return fields

    def proxy(self):
        upstreams = [
            {
                "DestinationName": name,
                "LocalBindPort": 9000 + n,
                **self.some(0.15, Datacenter="dc1", Config={"connect_timeout_ms": 100}, MeshGateway={"Mode": "local"}),
            }
            for n, name in enumerate(self.few(SERVICES, 1))
        ]
        return {
            **self.some(0.6, Upstreams=upstreams),
            **self.some(
                0.2,
                Mode=self.pick("transparent", "direct"),
                Config={"protocol": "http"},
                LocalServicePort=81,
                MeshGateway={"Mode": "remote"},
            ),
        }

    def check_id(self):
        return self.pick("c1", "c2", "service:" + self.instance() + (self.pick("", "", ":1") if self.local else ""))

    def check_fields(self, service):
        return {
            "CheckID": self.pick("c1", "c2", "service:" + service),
            "Name": "check",
            **self.check_type,
            **self.some(0.9, Status=self.choice(STATUSES)),
            **self.some(0.6, ServiceID=service),
            **self.some(
                0.15,
                Output=self.pick("ok", "slow"),
                Notes="note",
                Definition={
                    "HTTP": "http://127.0.0.1:1/",
                    "Interval": self.pick("10s", "90s"),
                    **self.some(Timeout="1s", Header={"A": ["b"]}, Method="HEAD"),
                },
            ),
        }

    def register(self):
        service = self.service_fields("Service")
        body = {
            **self.node_fields(self.node()),
            **self.some(0.8, Service=service),
            **self.some(NodeMeta=self.meta(), SkipNodeUpdate=True),
        }
        checks = [self.check_fields(service.get("ID", service["Service"])) for _ in range(2)]
        return Call(
            "catalog/register",
            "PUT",
            "/v1/catalog/register",
            {
                **body,
                **self.pick({}, {"Check": checks[0]}, {"Checks": list({c["CheckID"]: c for c in checks}.values())}),
            },
        )

    def permanent_instance(self, name):
        body = {"Node": "n0", "Address": ADDRESSES[0], "Service": {"Service": name}}
        return Call("catalog/register", "PUT", "/v1/catalog/register", body)

    def any_instance(self):
        return (
            self.pick(
                self.instance(), self.instance() + "-sidecar-proxy", self.pick("ingress", "egress", self.instance())
            )
            if self.mesh
            else self.instance()
        )

    def deregister(self):
        service = {"ServiceID": self.any_instance()}
        return Call(
            "catalog/deregister",
            "PUT",
            "/v1/catalog/deregister",
            {"Node": self.node(), **self.pick({}, service, service, {"CheckID": self.check_id()})},
        )

    def catalog_operation(self):
        kind, verb, node = (
            self.pick("Node", "Service", "Check"),
            self.pick("set", "set", "set", "cas", "get", "delete", "delete-cas"),
            self.node(),
        )
        if kind == "Node":
            fields, path = (
                {**self.node_fields(node), **self.some(Meta=self.meta())},
                "catalog/nodes?filter=" + quote(f'Node=="{node}"'),
            )
        elif kind == "Service":
            fields = {"ID": self.instance(), **self.service_fields("Service", plain=True)}
            path = f"catalog/node-services/{node}?filter=" + quote(f'ID=="{fields["ID"]}"')
        else:
            fields = {"Node": node, **self.check_fields(self.instance())}
            path = f"health/node/{node}?filter=" + quote(f'CheckID=="{fields["CheckID"]}"')
        if "cas" in verb:
            fields["ModifyIndex"] = self.index("/v1/" + path)
        return {kind: {"Verb": verb, "Node": node, kind: fields} if kind == "Service" else {"Verb": verb, kind: fields}}

    def catalog_txn(self):
        return Call("txn-catalog", "PUT", "/v1/txn", [self.catalog_operation() for _ in range(self.pick(1, 1, 2, 3))])

    def tag(self):
        return "tag=" + quote(self.pick(*TAGS, "blue"))

    def read_catalog(self):
        meta = "node-meta=" + self.pick("env:prod", "rack:")
        return self.pick(
            self.get("catalog/nodes", "", meta, self.filter(NODE_FIELDS)),
            self.get("catalog/services", "", meta, self.filter(ROW_FIELDS)),
            self.get("catalog/service", self.name(), meta, self.tag(), "stale", self.filter(ROW_FIELDS)),
            self.get(
                self.pick("catalog/node", "catalog/node-services"),
                self.node() if self.chance(0.8) else fixed_id(self.node()),
                self.filter(SERVICE_FIELDS),
            ),
        )

    def read_health(self):
        meta, checks = "node-meta=env:prod", self.filter(CHECK_FIELDS)
        if self.chance(0.55):
            return self.get(
                "health/service",
                self.pick(self.name(), self.name().lower()),
                "passing",
                self.tag(),
                meta,
                "stale",
                self.filter(HEALTH_FIELDS),
            )
        return self.pick(
            self.get("health/node", self.node(), checks),
            self.get("health/checks", self.name(), meta, checks),
            self.get("health/state", self.pick("any", *STATUSES), meta, checks),
        )

    def read_ui(self):
        return self.pick(
            self.get("internal/ui/services"),
            self.get("internal/ui/nodes"),
            self.get("internal/ui/node", self.node()),
            self.get("operator/usage"),
        )

    def dns(self):
        name, tag = self.name(), self.pick("v1", "primary", "blue", "1.2.3")
        names = [
            f"{name}.service",
            f"{name}.service.dc1",
            f"{tag}.{name}.service",
            f"_{name}._{self.pick('tcp', 'v1')}.service",
            f"{self.node()}.node",
        ]
        if self.mesh:
            names = [f"{name}.connect", f"{name}.ingress"]
        elif self.profile == "queries":
            names = [self.query_name() + ".query"]
        elif self.chance(0.1):
            return Call("dns-ptr", "DNS", f"{self.randint(1, 3)}.0.9.127.in-addr.arpa PTR")
        kind = self.pick("A", "A", "SRV", "SRV", "AAAA", "ANY", "TXT")
        return Call("dns-" + kind, "DNS", f"{self.choice(names)}.consul {kind}")
