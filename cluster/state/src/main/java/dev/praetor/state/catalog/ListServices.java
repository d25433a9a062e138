package dev.praetor.state.catalog;

import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.Cursor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lists service names with the union of their tags, both sorted, filtered by node metadata. Without a filter, no
 * instance is visited.
 *
 * <p>As in Consul, the index increases with every instance change, even if names and tags stay the same. Spring Cloud
 * Consul and others rely on this to discover new instances.
 */
public record ListServices(Scope scope, Map<String, String> nodeMeta) implements Query<Map<String, List<String>>> {

    /** Creates the query without a node filter. */
    public ListServices() {
        this(Map.of());
    }

    public ListServices {
        nodeMeta = Map.copyOf(nodeMeta);
    }

    /** Reads the local scope. */
    public ListServices(Map<String, String> nodeMeta) {
        this(Scope.LOCAL, nodeMeta);
    }

    @Override
    public Indexed<Map<String, List<String>>> run(StateSnapshot snapshot) {
        if (!nodeMeta.isEmpty()) {
            long index = Math.max(
                    snapshot.table(CatalogTables.NODES).lastChange(scope),
                    snapshot.table(CatalogTables.SERVICES).lastChange(scope));
            return snapshot.indexed(
                    index,
                    ServicesOnNodes.of(snapshot, scope, node -> CatalogReads.matches(node.meta(), nodeMeta))
                            .tags());
        }
        Map<String, List<String>> services = new LinkedHashMap<>();
        Cursor<ServiceSummary> summaries =
                snapshot.table(CatalogTables.SERVICE_NAMES).rows().prefix(scope.prefix());
        while (summaries.next()) {
            services.put(
                    summaries.value().name(),
                    List.copyOf(summaries.value().tags().keySet()));
        }
        return snapshot.indexed(Marks.index(snapshot, scope, MarkKind.SERVICE_NAMES, ""), services);
    }

    @Override
    public Interest interest() {
        if (nodeMeta.isEmpty()) {
            return MarkKind.SERVICE_NAMES.interest(scope, "");
        }
        return new Interest.AnyOf(List.of(CatalogTables.NODES.interest(scope), CatalogTables.SERVICES.interest(scope)));
    }
}
