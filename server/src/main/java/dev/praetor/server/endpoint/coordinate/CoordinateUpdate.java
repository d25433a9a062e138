package dev.praetor.server.endpoint.coordinate;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.coordinate.CoordinateUpdateRequest;
import dev.praetor.model.coordinate.Coordinates;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.route.Nothing;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;

/** Queues a node's coordinate for a batched write. It is dropped at that point if the node does not exist. */
public final class CoordinateUpdate implements ServiceMethod<CoordinateUpdateRequest, Nothing> {

    private final CoordinateUpdates updates;

    public CoordinateUpdate(CoordinateUpdates updates) {
        this.updates = updates;
    }

    @Override
    public Reply<RpcResponse<Nothing>> call(CoordinateUpdateRequest request, Permissions rights) {
        if (!Coordinates.isCompatible(request.coord())) {
            return Reply.failed(new RpcException("incompatible coordinate"));
        }
        new StoredPermissions(rights, updates.state()).requireOnNode(Resource.NODE, Access.WRITE, request.node());
        updates.add(new Coordinate(request.node(), request.segment(), "", request.coord()));
        return Reply.of(Answers.own(Nothing.INSTANCE));
    }
}
