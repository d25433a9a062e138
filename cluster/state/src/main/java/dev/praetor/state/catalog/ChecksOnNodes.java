package dev.praetor.state.catalog;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Filters checks by node metadata. */
final class ChecksOnNodes {

    private ChecksOnNodes() {}

    static Indexed<List<HealthCheck>> filter(
            StateSnapshot snapshot, Scope scope, Indexed<List<HealthCheck>> checks, Map<String, String> nodeMeta) {
        if (nodeMeta.isEmpty()) {
            return checks;
        }
        List<HealthCheck> matching = new ArrayList<>();
        for (HealthCheck check : checks.value()) {
            Node node = CatalogReads.node(snapshot, scope, check.node());
            if (node != null && CatalogReads.matches(node.meta(), nodeMeta)) {
                matching.add(check);
            }
        }
        return snapshot.indexed(
                Math.max(checks.index(), snapshot.table(CatalogTables.NODES).lastChange(scope)), matching);
    }

    static Interest interest(Scope scope, Interest checks, Map<String, String> nodeMeta) {
        return nodeMeta.isEmpty() ? checks : new Interest.AnyOf(List.of(checks, CatalogTables.NODES.interest(scope)));
    }
}
