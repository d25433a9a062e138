"""The conditions that known.txt names with `if`. Each checks that a difference has the cause that its row gives."""

import json
import re
from itertools import combinations
from urllib.parse import unquote

from compare import ABSENT, UNORDERED, normalize
from history import SIDECAR, catalog_objects

CAS_REASON = re.compile(r"Missing (node|service) registration|Node name \S+ is reserved by node")
CHAIN_ERROR = re.compile("circular|inconsistent protocols|have a subset|external SNI|not permit advanced")


def client_is_consul(difference):
    return difference.client_is_consul


def cas_was_impossible(difference):
    """Each of our errors gives a reason for a node's or check's `cas`, and Consul has not written that object."""
    ours, theirs = difference.mismatch.ours, difference.mismatch.theirs
    errors, results = (ours["Errors"], theirs["Results"] or []) if isinstance(ours, dict) else (ours, [])
    for error in errors:
        [(kind, operation)] = difference.call.body[error["OpIndex"]].items()
        if kind == "Service" or operation["Verb"] != "cas" or not CAS_REASON.search(error["What"]):
            return False
        keys = ("Node", "ID") if kind == "Node" else ("Node", "CheckID", "ServiceID")
        wanted = [operation[kind].get(key, "") for key in keys]
        written = [each[kind] for each in results if kind in each]
        requested = [
            each[kind][kind] for each in difference.call.body if kind in each and "delete" not in each[kind]["Verb"]
        ]
        returned, expected = (
            sum([each.get(key, "") for key in keys] == wanted for each in objects) for objects in (written, requested)
        )
        if returned >= expected:
            return False
    return bool(errors)


def _tag_state(difference, check):
    """Returns whether a check has its service's current tags, and whether it could have others from before."""
    versions = difference.history.tags(check.get("ServiceID"))
    if not versions:
        return False, False
    is_sorted = difference.mismatch.kind.startswith("body") and bool(UNORDERED.search(difference.call.path))
    tags, *earlier, current = (normalize(each, is_sorted) for each in [check.get("ServiceTags") or [], *versions])
    if tags == current:
        return True, any(each != current for each in earlier)
    return False, tags in earlier


def _checks(value):
    if isinstance(value, list):
        return [check for item in value for check in _checks(item)]
    return [] if value == ABSENT else [value] if "CheckID" in value else value.get("Checks") or []


def consul_has_old_tags(difference):
    ours, theirs = difference.objects
    return "CheckID" in ours and _tag_state(difference, ours)[0] and _tag_state(difference, theirs) == (False, True)


def filter_saw_old_tags(difference):
    """Each result that only we list has a check with changed tags, and each of Consul's has one with old tags."""

    def explained(results, state):
        results = results if isinstance(results, list) else [] if results == ABSENT else [results]
        return all(any(_tag_state(difference, check) == state for check in _checks(each)) for each in results)

    return explained(difference.mismatch.ours, (True, True)) and explained(difference.mismatch.theirs, (False, True))


def only_consul_has_weight_zero(difference):
    ours, theirs = (each["Answer"] for each in difference.objects)
    zeroed = [re.sub(r"\((\d+), \d+,", r"(\1, 0,", record) for record in ours if record not in theirs]
    return sorted(zeroed) == sorted(record for record in theirs if record not in ours)


def was_written_with_empty_collection(difference):
    """A registration of the node or instance had an empty list or map."""
    subject = difference.objects[0]
    if difference.mismatch.kind.endswith("NodeMeta"):
        name = subject["Node"]
    else:
        name = subject.get("ServiceID") or (subject["ID"] if "Service" in subject else subject["Node"])
    name = json.dumps(name.removesuffix(SIDECAR).lower())[:-1]
    return any(
        name in text.lower() and re.search(r'(Tags|Meta|Upstreams)": (\[\]|\{\})', text)
        for text in map(str, difference.history.writes)
    )


def _topology_service(difference):
    return difference.call.path.split("?")[0].rpartition("/")[2]


def protocol_is_inherited(difference):
    name, history = _topology_service(difference), difference.history
    defaults = history.entry("service-defaults", name)
    return bool(defaults) and "Protocol" not in defaults and difference.mismatch.ours == history.protocol(name)


def wildcard_has_other_protocol(difference):
    protocol = difference.history.protocol(_topology_service(difference))
    return any(
        listener.get("Protocol", "tcp") != protocol and {"Name": "*"} in listener.get("Services", [])
        for listener in difference.history.entry("ingress-gateway", "ingress").get("Listeners", [])
    )


def is_behind_terminating_gateway(difference):
    linked = difference.history.entry("terminating-gateway", "egress").get("Services", [])
    return any(each["Name"] in ("*", _topology_service(difference)) for each in linked)


def counted_per_listener(difference):
    listeners = difference.history.entry("ingress-gateway", "ingress").get("Listeners", [])
    names = ("*", difference.objects[0]["Name"])
    count = sum(any(each["Name"] in names for each in listener.get("Services", [])) for listener in listeners)
    return difference.mismatch.theirs == count * difference.mismatch.ours


def rules_apply_to_the_name(difference):
    """We show an instance because its service is readable, or hide it because it is not. Its ID gives the opposite."""
    mismatch = difference.mismatch
    if mismatch.kind == "filtered":
        shown, instances = not mismatch.ours, difference.history.instances()
    else:
        shown = mismatch.theirs == ABSENT
        service = mismatch.ours if shown else mismatch.theirs
        instances = [(service["ID"], service["Service"])]
    return any(
        [difference.history.access(difference.call.token, "service", each) != "deny" for each in instance]
        == [not shown, shown]
        for instance in instances
    )


def filter_saw_empty_node_meta(difference):
    """Without metadata, a positive condition can only lose services and tags, and a negated one only gain them."""
    expression = unquote(difference.call.path).partition("filter=")[2]
    negated = {
        expression.startswith("not (") != bool(re.search("!=| not ", term))
        for term in re.split(" and | or ", expression.removeprefix("not ("))
        if "NodeMeta" in term
    }
    ours, theirs = ({(name, tag) for name in body for tag in [None, *(body[name] or [])]} for body in difference.bodies)
    return (ours <= theirs or False in negated) and (theirs <= ours or True in negated)


def upstream_modes_are_as_written(difference):
    def mode(entry):
        return entry.get("UpstreamConfig", {}).get("Defaults", {}).get("MeshGateway", {}).get("Mode")

    entry = difference.mismatch.parents[1][0]
    return mode(entry) == mode(difference.history.entry("service-defaults", entry["Name"]))


def replaces_unwritable_object(difference):
    """An ID in the request belongs to an earlier object that the token cannot write."""
    call, history = difference.call, difference.history
    checks = catalog_objects(call, "Check")
    replaced = [each for each in history.objects("Check") if any(each["CheckID"] == new["CheckID"] for new in checks)]
    instances = {each.get("ID", each["Service"]) for each in catalog_objects(call, "Service")}
    instances |= {each.get("ServiceID") for each in checks + replaced}
    owners = [("service", name) for identity, name in history.instances() if identity in instances]
    owners += [("node", call.body["Node"]) for each in replaced if "ServiceID" not in each]
    owners += [("node", each["Node"]) for each in history.objects("Node") if each.get("ID", "") == call.body.get("ID")]
    return any(
        f"'{resource}:write'" in difference.mismatch.ours and history.access(call.token, resource, name) != "write"
        for resource, name in owners
    )


def current_name_decides(difference):
    """Our response fits a later name of the check's instance, and Consul's fits an earlier one."""
    call, history, mismatch = difference.call, difference.history, difference.mismatch

    def fits(response, name):
        is_allowed = history.access(call.token, "service", name) == "write"
        return is_allowed if response is True else not is_allowed and f'on "{name}"' in response

    checks = [each for each in history.objects("Check") if each.get("CheckID") == call.body.get("CheckID")]
    return any(
        earlier != later and fits(mismatch.theirs, earlier) and fits(mismatch.ours, later)
        for check in checks
        for earlier, later in combinations(history.names(check.get("ServiceID")), 2)
    )


def reports_another_chain_error(difference):
    """The messages differ in the broken rule or in the services, and not only in their wording."""
    ours, theirs = (
        (CHAIN_ERROR.findall(message), re.findall(r'"[^"]*"|\[.*\]', message.partition("; ")[0]))
        for message in (difference.mismatch.ours, difference.mismatch.theirs)
    )
    return bool(ours[0] and theirs[0]) and ours != theirs


def sessions_outlived_a_registration(difference):
    """A check of each session was registered again as critical, and nothing else has ended the session since."""
    writes = difference.history.writes
    for session in difference.mismatch.ours:
        created = next((at for at, write in enumerate(writes) if f"${write.bind}" == session["ID"]), len(writes))
        checks = (session.get("NodeChecks") or []) + [each["ID"] for each in session.get("ServiceChecks") or []]
        again = False
        for write in writes[created:]:
            body, target = write.body or {}, write.path.split("?")[0].rpartition("/")[2]
            if write.label == "agent/check/register" and body.get("ID") in checks:
                again |= body.get("Status", "critical") == "critical"
            fails = write.label in ("agent/check/fail", "agent/check/deregister") or (
                write.label == "agent/check/update" and body.get("Status") == "critical"
            )
            if (fails and target in checks) or (write.label == "session/destroy" and target == session["ID"]):
                return False
        if not again:
            return False
    return True
