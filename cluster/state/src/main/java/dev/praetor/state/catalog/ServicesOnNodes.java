package dev.praetor.state.catalog;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.Node;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The service names and tags on some of the nodes, both sorted.
 *
 * @param omitsInstances whether another node has an instance
 */
record ServicesOnNodes(Map<String, List<String>> tags, boolean omitsInstances) {

    /**
     * Visits the instances on the selected nodes or those on the others, whichever are fewer nodes. In the second case,
     * it subtracts them from the stored totals.
     */
    static ServicesOnNodes of(StateReader state, Scope scope, Predicate<Node> selected) {
        List<Node> included = new ArrayList<>();
        List<Node> excluded = new ArrayList<>();
        Cursor<Node> nodes = state.table(CatalogTables.NODES).rows().prefix(scope.prefix());
        while (nodes.next()) {
            (selected.test(nodes.value()) ? included : excluded).add(nodes.value());
        }
        Map<String, List<String>> tags = new LinkedHashMap<>();
        if (included.size() < excluded.size()) {
            tally(state, scope, included).forEach((name, tally) -> tags.put(name, List.copyOf(tally.tags.keySet())));
            return new ServicesOnNodes(
                    tags,
                    excluded.stream()
                            .anyMatch(node -> state.table(CatalogTables.SERVICES)
                                    .rows()
                                    .hasPrefix(CatalogTables.nodeKey(scope, node.node()))));
        }
        Map<String, Tally> omitted = tally(state, scope, excluded);
        for (ServiceSummary all : state.table(CatalogTables.SERVICE_NAMES)
                .rows()
                .prefix(scope.prefix())
                .toList()) {
            Tally part = omitted.get(all.name());
            if (part == null) {
                tags.put(all.name(), List.copyOf(all.tags().keySet()));
            } else if (part.instances < all.instances()) {
                tags.put(
                        all.name(),
                        all.tags().entrySet().stream()
                                .filter(tag -> tag.getValue() > part.tags.getOrDefault(tag.getKey(), 0))
                                .map(Map.Entry::getKey)
                                .toList());
            }
        }
        return new ServicesOnNodes(tags, !omitted.isEmpty());
    }

    private static Map<String, Tally> tally(StateReader state, Scope scope, List<Node> nodes) {
        Map<String, Tally> tallies = new TreeMap<>();
        for (Node node : nodes) {
            for (ServiceInstance instance : CatalogReads.services(state, scope, node.node())) {
                Tally tally = tallies.computeIfAbsent(instance.service().service(), _ -> new Tally());
                tally.instances++;
                Lists.orEmpty(instance.service().tags()).forEach(tag -> tally.tags.merge(tag, 1, Integer::sum));
            }
        }
        return tallies;
    }

    /** Counts as {@link ServiceSummary} does. Owned by one evaluation. */
    private static final class Tally {
        private final Map<String, Integer> tags = new TreeMap<>();
        private int instances;
    }
}
