package dev.praetor.server.endpoint.health;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.HealthCheckSelectors;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.auth.NodeTokens;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.ExpressionView;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.ListNodeChecks;
import dev.praetor.state.table.Scope;

/** Reads the checks of a node and of the services on it. */
public record HealthNodeChecks(Watches watches, Proposals proposals)
        implements ServiceMethod<NodeSpecificRequest, IndexedHealthChecks> {

    @Override
    public Reply<RpcResponse<IndexedHealthChecks>> call(NodeSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.row(
                                new ListNodeChecks(Scope.ofPeer(request.peerName()), request.node()),
                                new ExpressionView<>(Filters.expression(request.options(), HealthCheckSelectors.ALL)),
                                IndexedHealthChecks::new)
                        .withAclFilter(
                                NodeTokens.forReading(proposals.state(), request, permissions), AclFilters.CHECKS),
                request.options());
    }
}
