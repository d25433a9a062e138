package dev.praetor.server.endpoint.internal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.ListServiceInstances;
import java.util.List;

/**
 * Lists the services exported to a peer. The list is always empty because peering is not supported yet, but the query
 * blocks as usual.
 */
public final class InternalExportedServicesForPeer implements ServiceMethod<ServiceDumpRequest, IndexedServiceList> {

    /** A name that matches no service. */
    private static final String NO_SUCH_SERVICE = "\u0000";

    private final Watches watches;

    public InternalExportedServicesForPeer(Watches watches) {
        this.watches = watches;
    }

    @Override
    public Reply<RpcResponse<IndexedServiceList>> call(ServiceDumpRequest request, Permissions permissions) {
        if (request.peerName().isEmpty()) {
            return Reply.failed(new RpcException("must provide PeerName"));
        }
        return watches.read(
                Read.row(
                        new ListServiceInstances(NO_SUCH_SERVICE, false),
                        (none, meta) -> new IndexedServiceList(List.of(), meta)),
                request.options());
    }
}
