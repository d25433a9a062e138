"""Calls for policies, roles and tokens."""

from .base import PREFIXES, SERVICES, Call, Choices


class AclCalls(Choices):
    def rules(self):
        names = {
            "key": PREFIXES + ["lock/x"],
            "service": ["", "web", "db"],
            "node": ["", "n1", "n2"],
            "session": ["", "n1", "server"],
            "query": ["", "main", "geo-"],
        }
        rules = {f'{kind}_prefix ""': self.pick("read", "write", "write") for kind in names if self.chance(0.7)}
        for kind in self.choices(list(names), k=4):
            rules[f'{kind}{self.pick("", "_prefix")} "{self.choice(names[kind][1:])}"'] = self.pick(
                "read", "write", "deny"
            )

        def intentions(rule):
            return (
                f', intentions = "{self.pick("read", "write", "deny")}"'
                if rule.startswith("service") and self.chance(0.4)
                else ""
            )

        return "\n".join(f'{rule} {{ policy = "{level}"{intentions(rule)} }}' for rule, level in rules.items())

    def grant(self):
        return Call("acl/policy", "PUT", "/v1/acl/policy/$p0", {"Name": "user", "Rules": self.rules()})

    def acl_write(self, kind, body):
        label, action = "acl/" + kind, self.pick("create", "create", "update", "update", "delete")
        if action == "create" or not self.made[kind[0]]:
            return Call(label, "PUT", "/v1/" + label, body, bind=self.new(kind[0]))
        return Call(
            label,
            "PUT" if action == "update" else "DELETE",
            f"/v1/{label}/{self.old(kind[0])}",
            body if action == "update" else None,
        )

    def links(self, kind):
        return [self.pick({"ID": self.old(kind)}, {"Name": self.pick("ops", "dev")}) for _ in range(self.randint(0, 2))]

    def grants(self):
        return {
            **self.some(0.5, Description=self.pick("one", "two"), Policies=self.links("p")),
            **self.some(
                0.25,
                ServiceIdentities=[
                    {"ServiceName": name, **self.some(Datacenters=self.few(["dc1", "dc2"]))}
                    for name in self.few(SERVICES)
                ],
                NodeIdentities=[{"NodeName": name, "Datacenter": "dc1"} for name in self.few(["n1", "n2"])],
                TemplatedPolicies=self.few(
                    [
                        {"TemplateName": "builtin/dns"},
                        {
                            "TemplateName": "builtin/service",
                            "TemplateVariables": {"Name": self.name()},
                            **self.some(Datacenters=["dc1"]),
                        },
                    ]
                ),
            ),
        }

    def policy(self):
        return self.acl_write(
            "policy",
            {
                "Name": self.pick("ops", "dev", "ci"),
                **self.some(0.8, Rules=self.pick('operator = "read"', self.rules())),
                **self.some(Description="one", Datacenters=self.few(["dc1", "dc2"])),
            },
        )

    def role(self):
        return self.acl_write("role", {"Name": self.pick("ops", "dev", "ci"), **self.grants()})

    def token(self):
        if self.chance(0.15):
            return Call(
                "acl/token/clone",
                "PUT",
                f"/v1/acl/token/{self.old('t')}/clone",
                self.some(Description="copy"),
                bind=self.new("t"),
            )
        return self.acl_write(
            "token",
            {
                **self.grants(),
                **self.some(0.4, Roles=self.links("r")),
                **self.some(0.1, Local=True, ExpirationTTL="1h"),
            },
        )

    def read_acl(self):
        return self.pick(
            self.get(
                "acl/tokens",
                always=self.pick("", "policy=" + self.old("p"), "role=" + self.old("r"), "servicename=" + self.name()),
            ),
            self.get("acl/roles", "", "policy=" + self.old("p")),
            self.get("acl/policies"),
            self.get("acl/token", self.old("t"), always=self.pick("", "expanded=true")),
            self.get("acl/role", self.pick(self.old("r"), "name/ops")),
            self.get("acl/policy", self.pick(self.old("p"), "name/ops")),
        )
