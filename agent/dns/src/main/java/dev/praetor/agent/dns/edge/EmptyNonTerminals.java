package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.answer.Lookup;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.catalog.Node;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Detects empty non-terminals. Tags and node names may contain dots, and {@code _web._tcp.service.consul} is below
 * {@code _tcp.service.consul}. A resolver that minimizes query names gives up on NXDOMAIN for such a parent (RFC 8020).
 * Pure.
 */
final class EmptyNonTerminals {

    private EmptyNonTerminals() {}

    /**
     * Returns whether the service list must be checked. Plain service names, the most common case, need no second read.
     */
    static boolean mayExist(Lookup.Service lookup) {
        return !lookup.connect()
                && lookup.peer().isEmpty()
                && lookup.gatewayKind().isEmpty()
                && (!lookup.tag().isEmpty() || lookup.name().startsWith("_"));
    }

    /**
     * For a tag without instances, returns whether an instance has a tag that ends with it. For {@code _tag}, returns
     * whether any service has that tag.
     */
    static boolean exist(Lookup.Service lookup, IndexedServices all) {
        Map<String, List<String>> services = Objects.requireNonNullElse(all.services(), Map.of());
        if (lookup.tag().isEmpty()) {
            String tag = lookup.name().substring(1);
            return tag.equals("tcp") && !services.isEmpty()
                    || services.values().stream().anyMatch(tags -> containsTag(tags, tag));
        }
        String suffix = "." + lookup.tag();
        return services.entrySet().stream()
                .filter(service -> service.getKey().equalsIgnoreCase(lookup.name()))
                .anyMatch(service -> anyEndsWith(service.getValue(), suffix));
    }

    /** For an unknown node, returns whether another node's name ends with its name. */
    static boolean exist(Lookup.Node lookup, IndexedNodes all) {
        List<Node> nodes = all.nodes();
        String suffix = "." + lookup.nameOrId();
        return nodes != null && nodes.stream().anyMatch(node -> endsWithIgnoreCase(node.node(), suffix));
    }

    private static boolean containsTag(Collection<String> tags, String tag) {
        return tags != null && tags.stream().anyMatch(tag::equalsIgnoreCase);
    }

    private static boolean anyEndsWith(Collection<String> tags, String suffix) {
        return tags != null && tags.stream().anyMatch(tag -> endsWithIgnoreCase(tag, suffix));
    }

    private static boolean endsWithIgnoreCase(String text, String suffix) {
        return text.regionMatches(true, text.length() - suffix.length(), suffix, 0, suffix.length());
    }
}
