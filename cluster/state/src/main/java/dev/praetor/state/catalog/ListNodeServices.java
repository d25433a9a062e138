package dev.praetor.state.catalog;

import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lists the services of a node. The node is null if it is unknown, and the list is null if it is empty.
 *
 * @param node the node lookup
 */
public record ListNodeServices(GetNodeServices node) implements Query<NodeServiceList> {

    public ListNodeServices(Scope scope, String nodeNameOrId) {
        this(new GetNodeServices(scope, nodeNameOrId));
    }

    @Override
    public Indexed<NodeServiceList> run(StateSnapshot snapshot) {
        Indexed<@Nullable NodeServices> found = node.run(snapshot);
        return new Indexed<>(found.index(), list(found.value()));
    }

    private static NodeServiceList list(@Nullable NodeServices found) {
        if (found == null) {
            return new NodeServiceList(null, null);
        }
        Map<String, NodeService> services = found.services();
        return new NodeServiceList(
                found.node(), services == null || services.isEmpty() ? null : List.copyOf(services.values()));
    }

    @Override
    public Interest interest() {
        return node.interest();
    }
}
