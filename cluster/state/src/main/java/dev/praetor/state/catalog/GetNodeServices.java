package dev.praetor.state.catalog;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a node and its services, or null if it does not exist. Looks up the node by name, then by ID or unique ID
 * prefix of at least two hexadecimal digits.
 */
public record GetNodeServices(Scope scope, String nodeNameOrId) implements Query<@Nullable NodeServices> {

    public GetNodeServices {
        nodeNameOrId = Names.lower(nodeNameOrId);
    }

    /** Reads the local scope. */
    public GetNodeServices(String nodeNameOrId) {
        this(Scope.LOCAL, nodeNameOrId);
    }

    @Override
    public Indexed<@Nullable NodeServices> run(StateSnapshot snapshot) {
        if (!scope.isLocal()) {
            return imported(snapshot);
        }
        Node node = CatalogReads.node(snapshot, scope, nodeNameOrId);
        if (node != null) {
            return snapshot.indexed(index(snapshot, node.node()), services(snapshot, node));
        }
        if (!mayBeId()) {
            return snapshot.absent(index(snapshot, nodeNameOrId));
        }
        @Unsigned long nodes = snapshot.table(CatalogTables.NODES).lastChange(scope);
        Node found = CatalogReads.nodeByIdPrefix(snapshot, scope, nodeNameOrId);
        if (found == null) {
            return snapshot.absent(nodes);
        }
        return snapshot.indexed(Math.max(nodes, index(snapshot, found.node())), services(snapshot, found));
    }

    private Indexed<@Nullable NodeServices> imported(StateSnapshot snapshot) {
        List<CheckServiceNode> instances = ImportedCatalog.onNode(snapshot, scope, nodeNameOrId);
        Map<String, NodeService> services = new LinkedHashMap<>();
        instances.stream().map(ImportedCatalog::service).forEach(service -> services.put(service.id(), service));
        @Unsigned long changed = snapshot.table(ImportedCatalog.SERVICES).lastChange();
        return instances.isEmpty()
                ? snapshot.absent(changed)
                : snapshot.indexed(changed, new NodeServices(ImportedCatalog.latestNode(instances), services));
    }

    private @Unsigned long index(StateSnapshot snapshot, String node) {
        return Marks.index(snapshot, scope, MarkKind.NODE_SERVICES, Names.lower(node));
    }

    private NodeServices services(StateSnapshot snapshot, Node node) {
        Map<String, NodeService> services = new LinkedHashMap<>();
        for (ServiceInstance instance : CatalogReads.services(snapshot, scope, node.node())) {
            services.put(instance.service().id(), instance.service());
        }
        return new NodeServices(node, services);
    }

    /** Node names rarely look like IDs, and a false positive only costs extra evaluations. */
    private boolean mayBeId() {
        return nodeNameOrId.length() >= 2 && nodeNameOrId.chars().allMatch(GetNodeServices::isIdCharacter);
    }

    private static boolean isIdCharacter(int character) {
        return character == '-' || Character.digit(character, 16) >= 0;
    }

    @Override
    public Interest interest() {
        Interest byName = new Interest.Node(scope, nodeNameOrId);
        if (!mayBeId()) {
            return byName;
        }
        return new Interest.AnyOf(
                List.of(byName, CatalogTables.NODES.interest(scope), CatalogTables.SERVICES.interest(scope)));
    }

    /** Narrows the interest to one node if the name matched, because a match by name takes precedence over IDs. */
    @Override
    public @Nullable Interest interestOf(@Nullable NodeServices result) {
        if (!mayBeId()) {
            return null;
        }
        Node node = result == null ? null : result.node();
        return node != null && Names.same(node.node(), nodeNameOrId)
                ? new Interest.Node(scope, nodeNameOrId)
                : interest();
    }
}
