package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeAddressFilter;
import dev.praetor.model.catalog.NodeSelectors;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.DistanceSorter;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.ListNodes;
import dev.praetor.state.catalog.ListNodesAtAddress;
import dev.praetor.state.table.Scope;
import java.util.List;
import java.util.Map;

/** Lists nodes, filtered by metadata. */
public record CatalogListNodes(Watches watches, DistanceSorter sorter)
        implements ServiceMethod<DCSpecificRequest, IndexedNodes> {

    private static final DistanceSorter.Rows<IndexedNodes, Node> ROWS = new DistanceSorter.Rows<>(
            IndexedNodes::nodes, Node::node, (response, sorted) -> new IndexedNodes(sorted, response.meta()));

    @Override
    public Reply<RpcResponse<IndexedNodes>> call(DCSpecificRequest request, Permissions permissions) {
        Scope scope = Scope.ofPeer(request.peerName());
        String address = NodeAddressFilter.addressIn(request.options().filter());
        return sorter.nearestFirst(
                watches.read(
                        Read.listing(
                                        address == null ? new ListNodes(scope) : new ListNodesAtAddress(scope, address),
                                        new Matching(
                                                Filters.orEmpty(request.nodeMetaFilters()),
                                                Filters.expression(request.options(), NodeSelectors.ALL)),
                                        IndexedNodes::new)
                                .withAclFilter(permissions, AclFilters.NODES),
                        request.options()),
                request.source(),
                ROWS);
    }

    /** Selects the nodes that match the metadata and the filter expression. */
    record Matching(Map<String, String> meta, Filter<Node> expression) implements ViewRule<List<Node>, List<Node>> {

        @Override
        public List<Node> apply(List<Node> nodes) {
            if (meta.isEmpty() && expression.isEmpty()) {
                return nodes;
            }
            return Filters.keep(nodes, node -> Filters.hasMeta(node.meta(), meta) && expression.test(node));
        }
    }
}
