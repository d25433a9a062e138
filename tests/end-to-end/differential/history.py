"""Derives facts from the writes of a sequence, without asking either cluster."""

import re

from cluster import NARROW_RULES

RULE = re.compile(r'([a-z]+)(_prefix)? "([^"]*)" \{ policy = "(\w+)"')
SIDECAR = "-sidecar-proxy"


def catalog_objects(call, kind):
    """Returns the nodes, services or checks that a catalog registration or transaction names."""
    if call.label == "txn-catalog":
        return [operation[kind].get(kind, {}) for operation in call.body if kind in operation]
    if call.label != "catalog/register":
        return []
    if kind == "Node":
        return [call.body]
    return ([call.body[kind]] if kind in call.body else []) + call.body.get(kind + "s", [])


class History:
    """Immutable. Its methods allow for missing fields, because shrink.py removes them."""

    def __init__(self, *writes):
        self.writes = writes

    def __str__(self):
        return "\n".join(map(str, self.writes))

    def objects(self, kind):
        return [each for write in self.writes for each in catalog_objects(write, kind)]

    def instances(self):
        """Returns the ID and the service name of each instance that was written to the catalog."""
        return {(each.get("ID", each.get("Service")), each.get("Service")) for each in self.objects("Service")}

    def names(self, instance):
        """Returns the service name of each write of an instance to the catalog, oldest first."""
        services = (each for each in self.objects("Service") if "Service" in each)
        return [each["Service"] for each in services if each.get("ID", each["Service"]) == instance]

    def tags(self, instance):
        """Returns the tags of each registration of an instance with the agent, oldest first."""
        versions = []
        for body in (write.body for write in self.writes if write.label == "agent/service/register"):
            identity, tags = body.get("ID", body["Name"]), body.get("Tags", [])
            sidecar = body.get("Connect", {}).get("SidecarService")
            if identity == instance:
                versions.append(tags)
            elif identity + SIDECAR == instance and sidecar is not None:
                versions.append(sidecar.get("Tags") or tags)
        return versions

    def entry(self, kind, name):
        """Returns a config entry as it was last written, or an empty one."""
        for write in reversed(self.writes):
            if write.method == "DELETE" and write.path.split("?")[0] == f"/v1/config/{kind}/{name}":
                break
            if write.label == "config:" + kind and write.body["Name"] == name:
                return write.body
        return {}

    def protocol(self, service):
        inherited = self.entry("proxy-defaults", "global").get("Config", {}).get("protocol", "tcp")
        return self.entry("service-defaults", service).get("Protocol", inherited)

    def access(self, token, resource, name):
        """Returns read, write or deny. An exact rule wins, and otherwise the longest prefix."""
        if token == "root":
            return "write"
        granted = [write.body.get("Rules", "") for write in self.writes if write.label == "acl/policy"]
        rules = NARROW_RULES if token == "narrow" else "".join(granted[-1:])
        matching = [
            (not is_prefix, len(segment), level)
            for kind, is_prefix, segment, level in RULE.findall(rules)
            if kind == resource and (name.startswith(segment) if is_prefix else name == segment)
        ]
        return max(matching)[-1] if matching else "deny"
