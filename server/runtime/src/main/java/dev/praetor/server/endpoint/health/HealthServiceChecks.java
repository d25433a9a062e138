package dev.praetor.server.endpoint.health;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.HealthCheckSelectors;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.DistanceSorter;
import dev.praetor.server.endpoint.ExpressionView;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.ListServiceChecks;
import dev.praetor.state.table.Scope;

/** Reads the checks of a service's instances. */
public record HealthServiceChecks(Watches watches, DistanceSorter sorter)
        implements ServiceMethod<ServiceSpecificRequest, IndexedHealthChecks> {

    @Override
    public Reply<RpcResponse<IndexedHealthChecks>> call(ServiceSpecificRequest request, Permissions permissions) {
        return sorter.nearestFirst(
                watches.read(
                        Read.listing(
                                        new ListServiceChecks(
                                                Scope.ofPeer(request.peerName()),
                                                request.serviceName(),
                                                Filters.orEmpty(request.nodeMetaFilters())),
                                        new ExpressionView<>(
                                                Filters.expression(request.options(), HealthCheckSelectors.ALL)),
                                        IndexedHealthChecks::new)
                                .withAclFilter(permissions, AclFilters.CHECKS)
                                .filteredByNodeMeta(permissions, Filters.orEmpty(request.nodeMetaFilters())),
                        request.options()),
                request.source(),
                HealthChecksInState.ROWS);
    }
}
