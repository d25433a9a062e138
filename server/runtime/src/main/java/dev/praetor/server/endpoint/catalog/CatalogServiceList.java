package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.ListServices;
import dev.praetor.state.table.Scope;
import java.util.List;
import java.util.Map;

/** Lists service names. As in Consul, it needs no access to their nodes, and ignores the request's filters. */
record CatalogServiceList(Watches watches) implements ServiceMethod<DCSpecificRequest, IndexedServiceList> {

    @Override
    public Reply<RpcResponse<IndexedServiceList>> call(DCSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(new ListServices(Scope.ofPeer(request.peerName()), Map.of()), CatalogServiceList::response)
                        .withAclFilter(permissions, AclFilters.SERVICE_NAMES),
                request.options());
    }

    private static IndexedServiceList response(Map<String, List<String>> services, QueryMeta meta) {
        return new IndexedServiceList(
                services.keySet().stream().map(ServiceName::new).toList(), meta);
    }
}
