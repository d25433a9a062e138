package dev.praetor.server.endpoint.internal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.ListAllCheckServiceNodes;
import dev.praetor.state.table.Scope;
import java.util.List;

/**
 * Lists all service instances, or those of one kind, with their nodes and checks. Gateway services are not reported
 * yet.
 */
public final class InternalServiceDump implements ServiceMethod<ServiceDumpRequest, IndexedNodesWithGateways> {

    private final Watches watches;

    public InternalServiceDump(Watches watches) {
        this.watches = watches;
    }

    @Override
    public Reply<RpcResponse<IndexedNodesWithGateways>> call(ServiceDumpRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new ListAllCheckServiceNodes(Scope.ofPeer(request.peerName())),
                                new Matching(
                                        request.useServiceKind(),
                                        request.useServiceKind() ? request.serviceKind() : "",
                                        Filters.expression(request.options(), CheckServiceNodeSelectors.ALL)),
                                (instances, meta) -> new IndexedNodesWithGateways(null, instances, null, meta))
                        .withAclFilter(permissions, AclFilters.HEALTHY_INSTANCES),
                request.options());
    }

    /**
     * Selects the instances of a kind that match the filter expression.
     */
    record Matching(boolean filterByKind, String kind, Filter<CheckServiceNode> expression)
            implements ViewRule<List<CheckServiceNode>, List<CheckServiceNode>> {

        @Override
        public List<CheckServiceNode> apply(List<CheckServiceNode> instances) {

            return filterByKind || !expression.isEmpty() ? Filters.keep(instances, this::matches) : instances;
        }

        private boolean matches(CheckServiceNode instance) {
            return (!filterByKind
                            || (instance.service() != null
                                    && instance.service().kind().equals(kind)))
                    && expression.test(instance);
        }
    }
}
