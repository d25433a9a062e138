package dev.praetor.server.endpoint.coordinate;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.coordinate.IndexedCoordinates;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.coordinate.ListCoordinates;

/** Reads the coordinates of all nodes. */
public record CoordinateListNodes(Watches watches) implements ServiceMethod<DCSpecificRequest, IndexedCoordinates> {

    @Override
    public Reply<RpcResponse<IndexedCoordinates>> call(DCSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(new ListCoordinates(), IndexedCoordinates::new)
                        .withAclFilter(permissions, AclFilters.COORDINATES),
                request.options());
    }
}
