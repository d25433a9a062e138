package dev.praetor.server.endpoint.coordinate;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.coordinate.IndexedCoordinates;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.coordinate.ListNodeCoordinates;

/** Reads a node's coordinates, one per network segment. */
public record CoordinateNode(Watches watches) implements ServiceMethod<NodeSpecificRequest, IndexedCoordinates> {

    @Override
    public Reply<RpcResponse<IndexedCoordinates>> call(NodeSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.row(new ListNodeCoordinates(request.node()), IndexedCoordinates::new)
                        .authorizedFor(permissions),
                request.options());
    }
}
