package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceSelectors;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.GetNodeServices;
import dev.praetor.state.table.Scope;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a node, by name or ID, and its services keyed by ID. Returns nothing if the node is unknown. */
public record CatalogNodeServices(Watches watches) implements ServiceMethod<NodeSpecificRequest, IndexedNodeServices> {

    @Override
    public Reply<RpcResponse<IndexedNodeServices>> call(NodeSpecificRequest request, Permissions permissions) {
        if (request.node().isEmpty()) {
            return Reply.failed(new RpcException("Must provide node"));
        }
        return watches.read(
                Read.row(
                                new GetNodeServices(Scope.ofPeer(request.peerName()), request.node()),
                                new Matching(Filters.expression(request.options(), NodeServiceSelectors.ALL)),
                                IndexedNodeServices::new)
                        .withAclFilter(permissions, AclFilters.NODE_SERVICES),
                request.options());
    }

    /** Keeps only the node's services that match the filter expression. */
    record Matching(Filter<NodeService> expression)
            implements ViewRule<@Nullable NodeServices, @Nullable NodeServices> {

        @Override
        @SuppressWarnings("NullAway") // The type argument is nullable, but the checker looks only at the method.
        public @Nullable NodeServices apply(@Nullable NodeServices found) {
            if (expression.isEmpty() || found == null || found.services() == null) {
                return found;
            }
            Map<String, NodeService> services = new LinkedHashMap<>(found.services());
            services.values().removeIf(expression.negate());
            return new NodeServices(found.node(), services);
        }
    }
}
