"""Calls for config entries, intentions and gateways."""

from .base import SERVICES, Call, Choices


class MeshCalls(Choices):
    def entry(self, kind, name, **fields):
        cas = f"?cas={self.index(f'/v1/config/{kind}/{name}')}" if self.chance(0.1) else ""
        return Call(
            "config:" + kind,
            "PUT",
            "/v1/config" + cas,
            {"Kind": kind, "Name": name, **fields, **self.some(0.1, Meta={"owner": "ops"})},
        )

    def defaults(self):
        protocol = self.protocol if self.chance(0.8) else self.pick("tcp", "http", "http2")
        shared = self.some(
            0.15,
            MeshGateway={"Mode": self.pick("local", "remote", "none")},
            Mode=self.pick("transparent", "direct"),
            TransparentProxy={"OutboundListenerPort": 15002},
            Expose={"Paths": [{"Path": "/health", "LocalPathPort": 80, "ListenerPort": 21600}]},
        )
        if self.chance(0.3):
            return self.entry(
                "proxy-defaults",
                "global",
                Config={"protocol": protocol, **self.some(local_connect_timeout_ms=500)},
                **shared,
                **self.some(0.1, AccessLogs={"Enabled": True}),
            )

        def upstream():
            return self.some(
                ConnectTimeoutMs=200,
                Protocol=protocol,
                MeshGateway={"Mode": "local"},
                PassiveHealthCheck={"Interval": "5s", "MaxFailures": 3},
                Limits={"MaxConnections": 9, "MaxPendingRequests": 8, "MaxConcurrentRequests": 7},
            )

        return self.entry(
            "service-defaults",
            self.name(),
            # Without a protocol here, Consul's gateway wildcards ignore the one in proxy-defaults.
            **self.some(1 if self.profile == "mesh" else 0.8, Protocol=protocol),
            **shared,
            **self.some(0.07, ExternalSNI="db.example.test", MaxInboundConnections=50, LocalRequestTimeoutMs=900),
            **self.some(
                UpstreamConfig=self.some(0.6, Defaults=upstream(), Overrides=[{"Name": self.name(), **upstream()}])
            ),
        )

    def target(self):
        return {**self.some(0.7, Service=self.name()), **self.some(ServiceSubset=self.pick("v1", "v2"))}

    def routing(self):
        kind = self.pick("resolver", "resolver", "splitter", "router")

        def headers():
            return self.some(
                0.1, RequestHeaders={"Set": {self.pick("x-a", "x-b"): "1"}}, ResponseHeaders={"Remove": ["server"]}
            )

        if kind == "splitter":
            fields = {
                "Splits": [
                    {"Weight": weight, **self.target(), **headers()}
                    for weight in self.pick([100], [90, 10], [100, 0], [33.33, 33.33, 33.34], [99.5, 0.5])
                ]
            }
        elif kind == "router":

            def match():
                return {
                    **self.pick({"PathPrefix": "/a"}, {"PathExact": "/b"}, {"PathRegex": "/c.*"}, {}),
                    **self.some(
                        0.15,
                        Methods=["get", "PUT"],
                        Header=[{"Name": "x-debug", "Present": True}],
                        QueryParam=[{"Name": "q", "Exact": "1"}],
                        CaseInsensitive=True,
                    ),
                }

            def options():
                return self.some(
                    0.15,
                    PrefixRewrite="/",
                    RequestTimeout="90s",
                    IdleTimeout="1h",
                    NumRetries=2,
                    RetryOn=["reset"],
                    RetryOnStatusCodes=[503],
                )

            fields = {
                "Routes": [
                    self.some(0.9, Match={"HTTP": match()}, Destination={**self.target(), **options(), **headers()})
                    for _ in range(self.randint(0, 2))
                ]
            }
        elif self.chance(0.25):
            fields = {"Redirect": {**self.target(), **self.some(Datacenter=self.pick("dc1", "dc2"))}}
        else:
            failover = self.pick(
                self.target(),
                {"Datacenters": self.few(["dc1", "dc2", "dc3"], 1)},
                {"Targets": self.few([self.target(), {"Datacenter": "dc2"}, {"Peer": "east"}], 1)},
            )
            balancer = self.pick(
                {"Policy": "least_request"},
                {
                    "Policy": "ring_hash",
                    "HashPolicies": [{"Field": "cookie", "FieldValue": "id", "CookieConfig": {"TTL": "1m"}}],
                },
            )
            fields = {
                **self.some(
                    0.7,
                    Subsets={
                        name: {"Filter": f"{name} in Service.Tags", **self.some(OnlyPassing=True)}
                        for name in ["v1", "v2"][: self.pick(1, 2, 2)]
                    },
                ),
                **self.some(0.4, Failover={self.pick("*", "*", "v1"): failover}),
                **self.some(
                    0.2, DefaultSubset="v1", ConnectTimeout="15s", RequestTimeout="500ms", LoadBalancer=balancer
                ),
            }
        return self.entry("service-" + kind, self.name(), **fields)

    def gateway(self):
        terminating = self.chance(0.5)
        names = self.few(self.services + (["*"] if terminating or self.ingress_wildcards else []))
        if terminating:
            return self.entry(
                "terminating-gateway",
                "egress",
                Services=[{"Name": name, **self.some(0.2, SNI="db.example.test")} for name in names],
            )

        def hosts(name):
            return self.some(0.3 * (name != "*"), Hosts=[name + ".example.test"])

        return self.entry(
            "ingress-gateway",
            "ingress",
            Listeners=[
                {"Port": 8000 + n, "Protocol": self.protocol, "Services": [{"Name": name, **hosts(name)}]}
                for n, name in enumerate(names)
            ],
        )

    def party(self):
        return self.pick(*self.services, "*")

    def intention(self):

        def action():
            return {
                **self.pick(
                    {"Action": "allow"},
                    {"Action": "allow"},
                    {"Action": "deny"},
                    {"Permissions": [{"Action": "allow", "HTTP": {"PathPrefix": "/a", **self.some(Methods=["GET"])}}]},
                ),
                **self.some(0.2, Description="why"),
            }

        exact, way = f"/v1/connect/intentions/exact?source={self.party()}&destination={self.party()}", self.random()
        if way < 0.35:
            return self.entry(
                "service-intentions",
                self.party(),
                Sources=[{"Name": name, **action()} for name in self.few(self.services + ["*"], 1, 3)],
            )
        if way < 0.8 or self.profile != "intentions":
            return (
                Call("intentions/exact", "PUT", exact, action())
                if self.chance(0.7)
                else Call("intentions/exact", "DELETE", exact)
            )
        body = {
            "SourceName": self.party(),
            "DestinationName": self.party(),
            "Action": self.pick("allow", "deny"),
            **self.some(Meta={"owner": "ops"}),
        }
        if self.chance(0.6):
            return Call("intentions", "POST", "/v1/connect/intentions", body, bind=self.new("i"))
        return Call("intentions", self.pick("PUT", "DELETE"), "/v1/connect/intentions/" + self.old("i"), body)

    def entry_path(self):
        kinds = {"routing": ["resolver", "resolver", "splitter", "router"], "sidecars": []}.get(
            self.profile, ["intentions"]
        ) + ["defaults"]
        gateways = ["ingress-gateway/ingress", "terminating-gateway/egress"] * (self.profile == "mesh")
        return self.pick("proxy-defaults/global", *gateways, *[f"service-{kind}/{self.name()}" for kind in kinds])

    def remove_entry(self):
        path = "/v1/config/" + self.entry_path()
        return Call("config", "DELETE", path + self.pick("", "", f"?cas={self.index(path)}"))

    def read_config(self):
        path = self.entry_path()
        return self.get("config", self.pick(path, path.split("/")[0]))

    def read_chain(self):
        return self.get("discovery-chain", self.name(), "compile-dc=dc2")

    def read_intentions(self):
        return self.pick(
            self.get(
                "connect/intentions", "", self.filter({"SourceName": SERVICES, "Action": ["allow"], "Precedence": [9]})
            ),
            self.get("connect/intentions/match", always=f"by={self.pick('source', 'destination')}&name={self.name()}"),
            self.get("connect/intentions/check", always=f"source={self.name()}&destination={self.name()}"),
            self.get("connect/intentions/exact", always=f"source={self.party()}&destination={self.party()}"),
        )

    def read_mesh(self):
        gateway = self.pick("ingress", "egress")
        return self.pick(
            *[self.get("health/connect", self.name(), "passing", "merge-central-config")] * 2,
            self.get("catalog/connect", self.name()),
            self.get("health/ingress", self.name()),
            self.get("catalog/gateway-services", gateway),
            self.get("internal/ui/gateway-services-nodes", gateway),
            self.get("internal/ui/service-topology", self.name(), always="kind="),
        )
