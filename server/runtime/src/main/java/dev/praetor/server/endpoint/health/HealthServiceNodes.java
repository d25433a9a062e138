package dev.praetor.server.endpoint.health;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.central.CentralMerge;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.request.QueryMeta;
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
import dev.praetor.state.config.WithThreshold;
import dev.praetor.state.gateway.ApiGatewayLinks;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.gateway.ListServiceGateways;
import dev.praetor.state.interest.Query;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.table.Scope;
import java.util.List;
import java.util.function.UnaryOperator;

/** Lists the instances of a service, or its mesh endpoints, with their nodes and checks. */
public record HealthServiceNodes(Watches watches, DistanceSorter sorter)
        implements ServiceMethod<ServiceSpecificRequest, IndexedCheckServiceNodes> {

    private static final DistanceSorter.Rows<IndexedCheckServiceNodes, CheckServiceNode> ROWS =
            new DistanceSorter.Rows<>(
                    IndexedCheckServiceNodes::nodes,
                    HealthServiceNodes::node,
                    (response, sorted) -> new IndexedCheckServiceNodes(sorted, response.meta()));

    @Override
    public Reply<RpcResponse<IndexedCheckServiceNodes>> call(ServiceSpecificRequest request, Permissions permissions) {
        if (request.serviceName().isEmpty()) {
            return Reply.failed(new RpcException("Must provide service name"));
        }
        if ((request.connect() || request.ingress())
                && !AclFilters.canReadService(permissions.authorizer(), request.peerName(), request.serviceName())) {
            return Reply.failed(new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied"));
        }
        Matching matching = Matching.of(request);
        Scope scope = Scope.ofPeer(request.peerName());
        Query<List<CheckServiceNode>> query = request.ingress()
                ? new ListServiceGateways(
                        request.serviceName(),
                        request.serviceKind().equals(ApiGatewayLinks.KIND)
                                ? ApiGatewayLinks.KIND
                                : GatewayLinks.INGRESS)
                : TerminatingGateways.health(scope, request.serviceName(), request.connect());
        // Ingress gateways and a peer's instances do not belong to the local service of that name.
        boolean protectable =
                scope.isLocal() && !request.ingress() && request.options().at() == null;
        Read<InstanceSet, InstanceSet, IndexedCheckServiceNodes> read = Read.listing(
                        new WithThreshold(query, protectable ? request.serviceName() : ""),
                        matching,
                        HealthServiceNodes::response)
                .withAclFilter(permissions, AclFilters.INSTANCE_SET);
        return sorter.nearestFirst(
                watches.read(
                        CentralReads.mergeIf(request.mergeCentralConfig(), read, CentralMerge.INSTANCE_SET),
                        request.options()),
                request.source(),
                ROWS);
    }

    /** Returns the response for filtered instances. */
    public static IndexedCheckServiceNodes response(InstanceSet found, QueryMeta meta) {
        return new IndexedCheckServiceNodes(found.instances(), meta.protectedIf(found.isProtected()));
    }

    private static String node(CheckServiceNode instance) {
        return instance.node() == null ? "" : instance.node().node();
    }

    /** Selects the instances that match the filters. */
    public record Matching(ServiceFilter filter, HealthFilter health, Filter<CheckServiceNode> expression)
            implements ViewRule<InstanceSet, InstanceSet>, UnaryOperator<InstanceSet> {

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
        public InstanceSet apply(InstanceSet all) {
            return all.threshold() == 0
                    ? all.with(select(all.instances(), health))
                    : Protection.filter(all.with(select(all.instances(), HealthFilter.ALL)), health);
        }

        private List<CheckServiceNode> select(List<CheckServiceNode> instances, HealthFilter status) {
            if (filter.isEmpty() && status == HealthFilter.ALL && expression.isEmpty()) {
                return instances;
            }
            return Filters.keep(instances, instance -> matches(instance, status));
        }

        private boolean matches(CheckServiceNode instance, HealthFilter status) {
            return filter.matches(
                            instance.service() == null
                                    ? null
                                    : instance.service().tags(),
                            instance.node() == null ? null : instance.node().meta())
                    && status.matches(instance.checks())
                    && expression.test(instance);
        }
    }
}
