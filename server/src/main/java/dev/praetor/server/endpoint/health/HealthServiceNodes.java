package dev.praetor.server.endpoint.health;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.central.CentralMerge;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.CentralReads;
import dev.praetor.server.endpoint.DistanceSorter;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.endpoint.ServiceFilter;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.gateway.ListServiceGateways;
import dev.praetor.state.interest.Query;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.table.Scope;
import java.util.List;

/** Lists the instances of a service, or its mesh endpoints, with their nodes and checks. */
public final class HealthServiceNodes implements ServiceMethod<ServiceSpecificRequest, IndexedCheckServiceNodes> {

    private static final DistanceSorter.Rows<IndexedCheckServiceNodes, CheckServiceNode> ROWS =
            new DistanceSorter.Rows<>(
                    IndexedCheckServiceNodes::nodes,
                    HealthServiceNodes::node,
                    (response, sorted) -> new IndexedCheckServiceNodes(sorted, response.meta()));

    private final Watches watches;
    private final DistanceSorter sorter;

    public HealthServiceNodes(Watches watches, DistanceSorter sorter) {
        this.watches = watches;
        this.sorter = sorter;
    }

    @Override
    public Reply<RpcResponse<IndexedCheckServiceNodes>> call(ServiceSpecificRequest request, Permissions permissions) {
        if (request.serviceName().isEmpty()) {
            return Reply.failed(new RpcException("Must provide service name"));
        }
        if ((request.connect() || request.ingress())
                && !AclFilters.canReadService(permissions.authorizer(), request.peerName(), request.serviceName())) {
            return Reply.failed(new RpcException("Permission denied"));
        }
        Matching matching = Matching.of(request);
        Scope scope = Scope.ofPeer(request.peerName());
        Query<List<CheckServiceNode>> query = request.ingress()
                ? new ListServiceGateways(request.serviceName(), GatewayLinks.INGRESS)
                : TerminatingGateways.health(scope, request.serviceName(), request.connect());
        Read<List<CheckServiceNode>, List<CheckServiceNode>, IndexedCheckServiceNodes> read = Read.listing(
                        query, matching, IndexedCheckServiceNodes::new)
                .withAclFilter(permissions, AclFilters.HEALTHY_INSTANCES);
        return sorter.nearestFirst(
                watches.read(
                        CentralReads.mergeIf(request.mergeCentralConfig(), read, CentralMerge.CHECK_SERVICE_NODES),
                        request.options()),
                request.source(),
                ROWS);
    }

    private static String node(CheckServiceNode instance) {
        return instance.node() == null ? "" : instance.node().node();
    }

    /** Selects the instances that match the filters. */
    public record Matching(ServiceFilter filter, HealthFilter health, Filter<CheckServiceNode> expression)
            implements ViewRule<List<CheckServiceNode>, List<CheckServiceNode>> {

        /**
         * Returns the filters of a request.
         *
         * @throws RpcException if the filter expression is invalid
         */
        public static Matching of(ServiceSpecificRequest request) {
            return new Matching(
                    ServiceFilter.of(request),
                    HealthFilter.of(request.healthFilterType()),
                    Filters.expression(request.options(), CheckServiceNodeSelectors.ALL));
        }

        @Override
        public List<CheckServiceNode> apply(List<CheckServiceNode> instances) {
            if (filter.isEmpty() && health == HealthFilter.ALL && expression.isEmpty()) {
                return instances;
            }
            return Filters.keep(instances, this::matches);
        }

        private boolean matches(CheckServiceNode instance) {
            return filter.matches(
                            instance.service() == null
                                    ? null
                                    : instance.service().tags(),
                            instance.node() == null ? null : instance.node().meta())
                    && health.matches(instance.checks())
                    && expression.test(instance);
        }
    }
}
