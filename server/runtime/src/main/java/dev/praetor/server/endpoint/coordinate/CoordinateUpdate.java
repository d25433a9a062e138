package dev.praetor.server.endpoint.coordinate;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.coordinate.CoordinateUpdateRequest;
import dev.praetor.model.coordinate.Coordinates;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.StoredPermissions;

/** Queues a node's coordinate for a batched write. It is dropped at that point if the node does not exist. */
public record CoordinateUpdate(CoordinateUpdates updates) implements ServiceMethod<CoordinateUpdateRequest, Nothing> {

    @Override
    public Reply<RpcResponse<Nothing>> call(CoordinateUpdateRequest request, Permissions permissions) {
        if (!Coordinates.isCompatible(request.coord())) {
            return Reply.failed(new RpcException("incompatible coordinate"));
        }
        new StoredPermissions(permissions, updates.state()).requireOnNode(Resource.NODE, Access.WRITE, request.node());
        updates.add(new Coordinate(request.node(), request.segment(), "", request.coord()));
        return Reply.of(Responses.unshared(Nothing.INSTANCE));
    }
}
