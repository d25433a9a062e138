package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HiddenEntry;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.MaintenanceOrder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.NodeServiceSelectors;
import dev.praetor.model.catalog.ServerService;
import dev.praetor.model.central.CentralMerge;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.removal.PendingRemoval;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.auth.NodeTokens;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.CentralReads;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.endpoint.maintenance.MaintenanceOrders;
import dev.praetor.server.endpoint.removal.RemovalMarks;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ListNodeServices;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a node, by name or ID, and the list of its services. Both are absent if the node is unknown. A caller with
 * write access to the node, such as its agent, also gets the pending removals and maintenance orders, and the IDs
 * of the entries that it cannot read. Otherwise it could not remove those that it has forgotten.
 */
public record CatalogNodeServiceList(Watches watches, Proposals proposals, MaintenanceOrders maintenance, Clock clock)
        implements ServiceMethod<NodeSpecificRequest, IndexedNodeServiceList> {

    @Override
    public Reply<RpcResponse<IndexedNodeServiceList>> call(NodeSpecificRequest request, Permissions permissions) {
        if (request.node().isEmpty()) {
            return Reply.failed(new RpcException("Must provide node"));
        }
        Permissions reader = NodeTokens.forReading(proposals.state(), request, permissions);
        Read<NodeServiceList, NodeServiceList, IndexedNodeServiceList> read = Read.row(
                        new ListNodeServices(Scope.ofPeer(request.peerName()), request.node()),
                        new Matching(Filters.expression(request.options(), NodeServiceSelectors.ALL)),
                        IndexedNodeServiceList::new)
                .withAclFilter(reader, AclFilters.NODE_SERVICE_LIST);
        Reply<RpcResponse<IndexedNodeServiceList>> services = watches.read(
                CentralReads.mergeIf(request.mergeCentralConfig(), read, CentralMerge.NODE_SERVICES),
                request.options());
        return request.peerName().isEmpty()
                        && new StoredPermissions(permissions, proposals.state()).allowsNodeWrite(request.node())
                ? services.map(response -> withPendingWork(response, request.node(), reader))
                : services;
    }

    /** Reads removals after services, so that an agent that finds a service missing also finds its removal mark. */
    private RpcResponse<IndexedNodeServiceList> withPendingWork(
            RpcResponse<IndexedNodeServiceList> response, String node, Permissions reader) {
        List<PendingRemoval> removals =
                RemovalMarks.pending(proposals.state(), node, Instant.ofEpochMilli(clock.wallMillis()));
        List<MaintenanceOrder> orders = maintenance.waitingFor(node);
        IndexedNodeServiceList found = response.value();
        List<HiddenEntry> hidden = hiddenFrom(reader, node);
        boolean filtered = !hidden.isEmpty() || found.meta().resultsFilteredByAcls();
        if (removals.isEmpty() && orders.isEmpty() && !filtered) {
            return response;
        }
        return new RpcResponse<>(
                new IndexedNodeServiceList(
                        found.nodeServices(),
                        removals.isEmpty() ? null : removals,
                        orders.isEmpty() ? null : orders,
                        filtered ? hidden : null,
                        found.meta()),
                response.encodings());
    }

    private List<HiddenEntry> hiddenFrom(Permissions reader, String node) {
        if (reader.authorizer().allowsAll(Resource.SERVICE, Access.READ)) {
            return List.of();
        }
        StateReader state = proposals.state();
        List<HiddenEntry> hidden = new ArrayList<>();
        for (ServiceInstance instance : CatalogReads.services(state, node)) {
            NodeService service = instance.service();
            if (!reader.allows(Resource.SERVICE, Access.READ, service.service()) && !ServerService.is(service)) {
                hidden.add(new HiddenEntry(service.id(), ""));
            }
        }
        for (HealthCheck check : CatalogReads.checks(state, node)) {
            if (!check.serviceId().isEmpty() && !reader.allows(Resource.SERVICE, Access.READ, check.serviceName())) {
                hidden.add(new HiddenEntry(check.serviceId(), check.checkId()));
            }
        }
        return List.copyOf(hidden);
    }

    /** Selects the services that match a filter expression. With an expression, the list is never null. */
    record Matching(Filter<NodeService> expression) implements ViewRule<NodeServiceList, NodeServiceList> {

        @Override
        public NodeServiceList apply(NodeServiceList found) {
            if (expression.isEmpty()) {
                return found;
            }
            List<NodeService> services = found.services() == null ? List.of() : found.services();
            return new NodeServiceList(found.node(), Filters.keep(services, expression));
        }
    }
}
