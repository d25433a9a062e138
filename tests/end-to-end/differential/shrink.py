"""Reduces the writes that lead to a difference."""

import re
import time

from calls import Step

REQUIRED = ("Kind", "Name", "Node", "Verb", "Key", "Service", "LockDelay", "Address", "CheckID")


def shrink(new_player, best, seconds):
    """Removes writes, and then their fields, as long as the difference remains."""
    deadline = time.monotonic() + seconds
    watched = bool(re.search("[Ii]ndex-|watch-|stale-read", best.signature))
    reads, last = ([best.call], []) if best.call.method in ("GET", "DNS") else ([], [best.call])

    def attempt(writes):
        if time.monotonic() > deadline:
            return None
        found = new_player().play([Step(write) for write in [*writes, *last]], reads, watched)
        return found if found and found.signature == best.signature else None

    size = len(best.writes)
    while size > 1:
        size, at = (size + 1) // 2, 0
        while at < len(best.writes):
            if smaller := attempt(best.writes[:at] + best.writes[at + size :]):
                best = smaller
            else:
                at += size
    for at, place in [(at, place) for at, write in enumerate(best.writes) for place in places(write.body)]:
        writes = list(best.writes)
        if at < len(writes) and place in places(writes[at].body):
            writes[at] = writes[at]._replace(body=without(writes[at].body, place))
            best = attempt(writes) or best
    return best


def places(value):
    """Yields the paths of the optional parts of a body."""
    if not isinstance(value, dict | list):
        return
    for key in value if isinstance(value, dict) else reversed(range(len(value))):
        if isinstance(value[key], dict | list) or key not in REQUIRED:
            yield (key,)
            yield from ((key, *rest) for rest in places(value[key]))


def without(value, place):
    value = value.copy()
    if place[1:]:
        value[place[0]] = without(value[place[0]], place[1:])
    else:
        del value[place[0]]
    return value
