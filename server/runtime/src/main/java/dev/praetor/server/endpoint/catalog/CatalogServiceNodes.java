package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.catalog.ServiceNodeSelectors;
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
import dev.praetor.state.catalog.ListInstancesAtAddress;
import dev.praetor.state.catalog.ListServiceInstances;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.table.Scope;
import java.util.List;

/**
 * Lists the instances of a service, or its mesh endpoints, with their nodes. Without a service name, lists the
 * instances at an address.
 */
public record CatalogServiceNodes(Watches watches, DistanceSorter sorter)
        implements ServiceMethod<ServiceSpecificRequest, IndexedServiceNodes> {

    private static final DistanceSorter.Rows<IndexedServiceNodes, ServiceNode> ROWS = new DistanceSorter.Rows<>(
            IndexedServiceNodes::serviceNodes,
            ServiceNode::node,
            (response, sorted) -> new IndexedServiceNodes(sorted, response.meta()));

    @Override
    public Reply<RpcResponse<IndexedServiceNodes>> call(ServiceSpecificRequest request, Permissions permissions) {
        if (request.serviceName().isEmpty() && !request.serviceAddress().isEmpty()) {
            return sorter.nearestFirst(
                    watches.read(
                            Read.listing(
                                            new ListInstancesAtAddress(
                                                    Scope.ofPeer(request.peerName()), request.serviceAddress()),
                                            IndexedServiceNodes::new)
                                    .withAclFilter(permissions, AclFilters.INSTANCES),
                            request.options()),
                    request.source(),
                    ROWS);
        }
        if (request.serviceName().isEmpty()) {
            return Reply.failed(new RpcException("Must provide service name"));
        }
        if (request.connect()
                && !AclFilters.canReadService(permissions.authorizer(), request.peerName(), request.serviceName())) {
            return watches.read(
                    Read.listing(
                                    new ListServiceInstances(
                                            Scope.ofPeer(request.peerName()), request.serviceName(), true),
                                    new EmptyView(),
                                    (none, meta) -> new IndexedServiceNodes(none, meta.withoutLeader()))
                            .authorizedFor(permissions),
                    request.options());
        }
        Read<List<ServiceNode>, List<ServiceNode>, IndexedServiceNodes> read = Read.listing(
                        TerminatingGateways.catalog(
                                Scope.ofPeer(request.peerName()), request.serviceName(), request.connect()),
                        new Matching(
                                ServiceFilter.of(request),
                                Filters.expression(request.options(), ServiceNodeSelectors.ALL)),
                        IndexedServiceNodes::new)
                .withAclFilter(permissions, AclFilters.INSTANCES);
        return sorter.nearestFirst(
                watches.read(
                        CentralReads.mergeIf(request.mergeCentralConfig(), read, CentralMerge.SERVICE_NODES),
                        request.options()),
                request.source(),
                ROWS);
    }

    /**
     * The view for callers who cannot read the service's mesh endpoints. Consul returns an empty list and reports no
     * known leader.
     */
    record EmptyView() implements ViewRule<List<ServiceNode>, List<ServiceNode>> {

        @Override
        public List<ServiceNode> apply(List<ServiceNode> instances) {
            return List.of();
        }
    }

    /** Selects the instances that match the filters. */
    record Matching(ServiceFilter filter, Filter<ServiceNode> expression)
            implements ViewRule<List<ServiceNode>, List<ServiceNode>> {

        @Override
        public List<ServiceNode> apply(List<ServiceNode> instances) {
            if (filter.isEmpty() && expression.isEmpty()) {
                return instances;
            }
            return Filters.keep(
                    instances,
                    instance ->
                            filter.matches(instance.serviceTags(), instance.nodeMeta()) && expression.test(instance));
        }
    }
}
