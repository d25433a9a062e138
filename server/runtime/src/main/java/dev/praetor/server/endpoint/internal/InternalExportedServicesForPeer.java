package dev.praetor.server.endpoint.internal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.peering.PeeringQueries;
import java.util.List;

/** Lists the services exported to a peer. A token with {@code mesh:write} sees all of them. */
public record InternalExportedServicesForPeer(Watches watches)
        implements ServiceMethod<ServiceDumpRequest, IndexedServiceList> {

    @Override
    public Reply<RpcResponse<IndexedServiceList>> call(ServiceDumpRequest request, Permissions permissions) {
        if (request.peerName().isEmpty()) {
            return Reply.failed(new RpcException("must provide PeerName"));
        }
        Read<List<ServiceName>, List<ServiceName>, IndexedServiceList> read =
                Read.listing(new PeeringQueries.ListExportsToPeer(request.peerName()), IndexedServiceList::new);
        return watches.read(
                permissions.allows(Resource.MESH, Access.WRITE, "")
                        ? read.authorizedFor(permissions)
                        : read.withAclFilter(permissions, AclFilters.NAMED_SERVICES),
                request.options());
    }
}
