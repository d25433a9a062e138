package dev.praetor.server.endpoint.internal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedNodeDump;
import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.catalog.NodeInfoSelectors;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.ExpressionView;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.DumpNodes;
import dev.praetor.state.table.Scope;
import java.util.List;

/** Reads all nodes with their services and checks. */
public record InternalNodeDump(Watches watches) implements ServiceMethod<DCSpecificRequest, IndexedNodeDump> {

    @Override
    public Reply<RpcResponse<IndexedNodeDump>> call(DCSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new DumpNodes(Scope.ofPeer(request.peerName())),
                                new ExpressionView<>(Filters.expression(request.options(), NodeInfoSelectors.ALL)),
                                InternalNodeDump::response)
                        .withAclFilter(permissions, AclFilters.NODES_WITH_SERVICES),
                request.options());
    }

    private static IndexedNodeDump response(List<NodeInfo> nodes, QueryMeta meta) {
        List<NodeInfo> imported = Filters.keep(nodes, node -> !node.peerName().isEmpty());
        return new IndexedNodeDump(
                imported.isEmpty() ? null : imported,
                Filters.keep(nodes, node -> node.peerName().isEmpty()),
                meta);
    }
}
