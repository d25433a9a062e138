"""Calls for a client agent's services and checks."""

from .base import CHECK_FIELDS, SERVICE_FIELDS, STATUSES, Call, Choices


class AgentCalls(Choices):
    def check_definition(self):
        return {
            **self.check_kind,
            **self.some(0.6, Status=self.choice(STATUSES)),
            **self.some(0.15, Notes="note", DeregisterCriticalServiceAfter="1h", Name="named"),
        }

    def agent_service(self):
        # Consul registers a proxy's checks again when its defaults change, so other calls must not affect them.
        shared_id = {} if self.mesh else self.some(CheckID=self.pick("c1", "c2"))
        checks = self.pick(
            {},
            {"Check": {**self.check_definition(), **shared_id}},
            {"Checks": [self.check_definition() for _ in range(self.randint(1, 2))]},
        )
        return Call(
            "agent/service/register",
            "PUT",
            "/v1/agent/service/register" + self.pick("", "", "?replace-existing-checks=true"),
            {**self.service_fields("Name"), **checks},
        )

    def agent_check(self):
        return Call(
            "agent/check/register",
            "PUT",
            "/v1/agent/check/register",
            {
                "ID": self.pick("c1", "c2"),
                "Name": "check",
                **self.check_definition(),
                **self.some(0.6, ServiceID=self.instance()),
            },
        )

    def agent_update(self):
        switch = self.pick("?enable=true", "?enable=true&reason=deploy", "?enable=false", "?enable=false")
        label, rest, body = self.pick(
            *[
                (
                    "check/" + self.pick("pass", "warn", "fail"),
                    "/" + self.check_id() + self.pick("", "?note=hello"),
                    None,
                )
            ]
            * 3,
            *[("check/update", "/" + self.check_id(), {"Status": self.choice(STATUSES), **self.some(Output="ok")})] * 2,
            *[("service/maintenance", "/" + self.instance() + switch, None)] * 2,
            ("maintenance", switch, None),
            *[("reload", "", None)] * (not self.mesh),
        )  # Consul's reload adds checks to a sidecar
        return Call("agent/" + label, "PUT", f"/v1/agent/{label}{rest}", body)

    def agent_remove(self):
        kind, name = self.pick(("service", self.any_instance()), ("check", self.check_id()))
        return Call(f"agent/{kind}/deregister", "PUT", f"/v1/agent/{kind}/deregister/{name}")

    def read_agent(self):
        return self.pick(
            self.get("agent/services", "", self.filter(SERVICE_FIELDS)),
            self.get("agent/checks", "", self.filter(CHECK_FIELDS)),
            self.get("agent/service", self.any_instance()),
            self.get("agent/health/service/name", self.name(), "format=text"),
            self.get("agent/health/service/id", self.instance(), "format=text"),
        )
