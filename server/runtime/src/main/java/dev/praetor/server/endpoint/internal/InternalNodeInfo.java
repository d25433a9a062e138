package dev.praetor.server.endpoint.internal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedNodeDump;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.GetNodeInfo;
import dev.praetor.state.table.Scope;
import java.util.List;

/** Reads a node with its services and checks. */
public record InternalNodeInfo(Watches watches) implements ServiceMethod<NodeSpecificRequest, IndexedNodeDump> {

    @Override
    public Reply<RpcResponse<IndexedNodeDump>> call(NodeSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.row(
                                new GetNodeInfo(Scope.ofPeer(request.peerName()), request.node()),
                                (node, meta) ->
                                        new IndexedNodeDump(null, node == null ? List.of() : List.of(node), meta))
                        .withAclFilter(permissions, AclFilters.NODE),
                request.options());
    }
}
