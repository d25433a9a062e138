"""Compares two responses. In every pair, the cluster under test ("ours") comes before Consul's ("theirs")."""

import json
import re
from typing import NamedTuple

VOLATILE = {
    "CreateTime",
    "ExpirationTime",
    "CreatedAt",
    "UpdatedAt",
    "LegacyCreateTime",
    "LegacyUpdateTime",
    "Hash",
    "ContentHash",
    "Index",
    "LastContact",
}
INDEXES = ("CreateIndex", "ModifyIndex")
IDENTITY = ("Key", "Node", "ID", "ServiceID", "CheckID", "AccessorID", "Kind", "Name", "SourceName", "DestinationName")
# These results are shuffled, sorted by a random ID, or in no defined order.
UNORDERED = re.compile(r"\.consul |arpa|passing|/(session|acl|query|internal|agent/health|catalog/services)")
# Consul appends the upstreams of central configuration in random order.
UNORDERED_FIELDS = {"Upstreams"}
# Any other key is a name that the sequence chose.
FIELD = re.compile("(?!Web$|Db$)[A-Z][A-Za-z]+")
ABSENT = "(absent)"


class Mismatch(NamedTuple):
    kind: str  # the path of a field, or the name of a check
    ours: object
    theirs: object
    parents: tuple = ()  # the pairs of objects that enclose the values, outermost first


def normalize(value, unordered):
    """Drops times, hashes, indexes and virtual IPs, which depend on a cluster's past, and the server's metadata."""
    if isinstance(value, list):
        items = [normalize(item, unordered) for item in value]
        return sorted(items, key=sort_key) if unordered and len(items) > 1 else items
    if not isinstance(value, dict):
        return value
    is_server = "consul" in (value.get("Service"), value.get("ServiceName"))
    fields = {}
    for key, item in value.items():
        if key in INDEXES or key.startswith(("consul-virtual", "AutoVirtualIPs", "ManualVirtualIPs")):
            continue
        item = (
            "*"
            if key in VOLATILE or (is_server and key.endswith("Meta"))
            else normalize(item, unordered or key in UNORDERED_FIELDS)
        )
        if item or not key.endswith("TaggedAddresses"):
            fields[key] = item
    return fields


def sort_key(value):
    identity = [str(value.get(key)) for key in IDENTITY] if isinstance(value, dict) else []
    if identity and isinstance(value.get("Service"), dict):
        identity.append(str(value["Service"].get("ID")))  # pairs the instances of one node even if their checks differ
    return identity, json.dumps(value, sort_keys=True)


def view(call, response, unordered=False):
    """Returns the parts of a response that must be equal in both clusters."""
    return {
        "status": response.status,
        "body": normalize(response.body, unordered or bool(UNORDERED.search(call.path))),
        "filtered": response.filtered,
        "indexed": response.status == 200 and bool(response.index),
    }


def content(response):
    """Returns the parts that a watch must deliver. Streams and reads encode empty values differently."""
    return {"status": response.status, "body": without_empty(response.body)}


def without_empty(value):
    value = json.loads(
        json.dumps(value), object_hook=lambda fields: {key: item for key, item in fields.items() if item}
    )
    return normalize(value, True)


def check_ids(items):
    """Has an element for every item. Equal for two lists of one length, unless they hold different health checks."""
    return sorted(item.get("CheckID", "") if isinstance(item, dict) else "" for item in items)


def mismatches(ours, theirs, path="", parents=()):
    """Yields each mismatch. If two lists cannot be paired, its values are the items that the other list lacks."""
    if ours == theirs:
        return
    if isinstance(ours, dict) and isinstance(theirs, dict):
        for key in {**ours, **theirs}:
            inner = f"{path}.{key if FIELD.fullmatch(key) else '*'}" if path else key
            yield from mismatches(ours.get(key, ABSENT), theirs.get(key, ABSENT), inner, (*parents, (ours, theirs)))
    elif not isinstance(ours, list) or not isinstance(theirs, list):
        yield Mismatch(path, ours, theirs, parents)
    elif check_ids(ours) == check_ids(theirs):
        for pair in zip(ours, theirs, strict=True):
            yield from mismatches(*pair, path, parents)
    else:
        only_ours = [item for item in ours if item not in theirs]
        yield Mismatch(path + "[]", only_ours, [item for item in theirs if item not in ours], parents)


def compare(call, responses):
    """Yields each mismatch between two responses."""
    ours, theirs = (view(call, response) for response in responses)
    if ours == theirs:
        return
    if ours["status"] != theirs["status"]:
        yield Mismatch(f"status {ours['status']}/{theirs['status']}", ours["body"], theirs["body"])
        return
    suffix = " order" if view(call, responses[0], True) == view(call, responses[1], True) else ""
    for each in mismatches(ours, theirs):
        is_error = ours["status"] != 200 and each.kind in ("body", "body.Errors.What")
        yield each._replace(kind="wording" if is_error else each.kind + suffix)


def indexed_objects(value, place=()):
    """For each index in a body, yields a path that is the same in both clusters, and the object that has the index."""
    if isinstance(value, list):
        for item in value:
            yield from indexed_objects(item, place)
    elif isinstance(value, dict):
        for named in (value, value.get("Node"), value.get("Service")):
            if isinstance(named, dict):
                place += tuple(named[key] for key in IDENTITY if isinstance(named.get(key), str))
        for key, item in value.items():
            if key in INDEXES:
                yield (*place, key), value
            elif isinstance(item, dict | list):
                yield from indexed_objects(item, (*place, key))
