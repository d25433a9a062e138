"""Calls for prepared queries."""

from .base import Call, Choices


class QueryCalls(Choices):
    def query_name(self):
        return self.pick("main", "backup", "geo-" + self.name(), f"geo-{self.name()}.v1", self.name())

    def query(self):
        if self.chance(0.15):
            return Call("query", "DELETE", "/v1/query/" + self.old("q"))
        service = {
            "Service": self.name(),
            **self.some(
                0.2,
                OnlyPassing=True,
                Tags=self.few(["v1", "!v2", "blue", "!primary"]),
                NodeMeta=self.meta(),
                ServiceMeta=self.meta(),
                IgnoreCheckIDs=self.few(["c1", "c2"]),
                Near="_agent",
                Failover={"NearestN": 2},
            ),
        }
        body = {
            "Name": self.pick("main", "backup", ""),
            "Service": service,
            **self.some(DNS={"TTL": "10s"}),
            **self.some(0.5 * (self.profile == "sessions"), Session=self.old("s")),
        }
        if self.chance(0.4):
            body.update(
                Name=self.pick("geo-", ""),
                Template={
                    "Type": "name_prefix_match",
                    "Regexp": r"^geo-([^.]+)\.?(.*)$",
                    **self.some(0.6, RemoveEmptyTags=True),
                },
            )
            service.update(
                self.pick(
                    {"Service": "${name.suffix}"},
                    {"Service": "${name.full}"},
                    {"Service": "${match(1)}", "Tags": ["${match(2)}"]},
                )
            )
        return (
            Call("query", "PUT", "/v1/query/" + self.old("q"), body)
            if self.chance(0.3)
            else Call("query", "POST", "/v1/query", body, bind=self.new("q"))
        )

    def read_query(self):
        if self.chance(0.3):
            return self.get("query", self.pick("", self.old("q")))
        verb = self.pick("execute", "execute", "explain")
        return Call(
            "query/" + verb, "GET", f"/v1/query/{self.pick(self.query_name(), self.query_name(), self.old('q'))}/{verb}"
        )
