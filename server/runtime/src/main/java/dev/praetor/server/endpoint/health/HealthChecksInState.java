package dev.praetor.server.endpoint.health;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckSelectors;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.request.ChecksInStateRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.DistanceSorter;
import dev.praetor.server.endpoint.ExpressionView;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.ListChecksInState;
import dev.praetor.state.table.Scope;

/** Lists the checks with a given status, or all checks. */
public record HealthChecksInState(Watches watches, DistanceSorter sorter)
        implements ServiceMethod<ChecksInStateRequest, IndexedHealthChecks> {

    static final DistanceSorter.Rows<IndexedHealthChecks, HealthCheck> ROWS = new DistanceSorter.Rows<>(
            IndexedHealthChecks::healthChecks,
            HealthCheck::node,
            (response, sorted) -> new IndexedHealthChecks(sorted, response.meta()));

    @Override
    public Reply<RpcResponse<IndexedHealthChecks>> call(ChecksInStateRequest request, Permissions permissions) {
        return sorter.nearestFirst(
                watches.read(
                        Read.listing(
                                        new ListChecksInState(
                                                Scope.ofPeer(request.peerName()),
                                                request.state(),
                                                Filters.orEmpty(request.nodeMetaFilters())),
                                        new ExpressionView<>(
                                                Filters.expression(request.options(), HealthCheckSelectors.ALL)),
                                        IndexedHealthChecks::new)
                                .withAclFilter(permissions, AclFilters.CHECKS)
                                .filteredByNodeMeta(permissions, Filters.orEmpty(request.nodeMetaFilters())),
                        request.options()),
                request.source(),
                ROWS);
    }
}
