package dev.praetor.model.search;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * A search hit.
 *
 * @param kind {@code service}, {@code node}, {@code instance}, {@code session}, {@code key} or {@code value}
 * @param name the service or node name; for an instance, its service; for a value, its key
 * @param node the node of an instance or session, otherwise empty
 * @param id the ID of a node, instance or session, otherwise empty
 * @param text an excerpt of a value unless it looks like a secret, a service's matching tags, a node's address, or an
 *     instance's address and port; otherwise empty
 */
@GoStruct("SearchMatch")
public record SearchMatch(
        String kind, String name, String node, @Key("ID") String id, String text) {}
