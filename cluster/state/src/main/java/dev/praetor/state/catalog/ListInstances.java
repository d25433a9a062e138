package dev.praetor.state.catalog;

import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists all service instances with their nodes, sorted by node and ID and filtered by node metadata. */
public record ListInstances(Scope scope, Map<String, String> nodeMeta) implements Query<List<ServiceNode>> {

    public ListInstances {
        nodeMeta = Map.copyOf(nodeMeta);
    }

    @Override
    public Indexed<List<ServiceNode>> run(StateSnapshot snapshot) {
        List<ServiceNode> instances = new ArrayList<>();
        Cursor<Node> nodes = snapshot.table(CatalogTables.NODES).rows().prefix(scope.prefix());
        while (nodes.next()) {
            Node node = nodes.value();
            if (CatalogReads.matches(node.meta(), nodeMeta)) {
                for (ServiceInstance instance : CatalogReads.services(snapshot, scope, node.node())) {
                    instances.add(Instances.flatten(node, instance.node(), instance.service()));
                }
            }
        }
        long index = Math.max(
                snapshot.table(CatalogTables.NODES).lastChange(scope),
                snapshot.table(CatalogTables.SERVICES).lastChange(scope));
        return snapshot.indexed(index, instances);
    }

    @Override
    public Interest interest() {
        return new Interest.AnyOf(List.of(CatalogTables.NODES.interest(scope), CatalogTables.SERVICES.interest(scope)));
    }
}
