package dev.praetor.server.endpoint.agentless;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.OwnedInstance;
import dev.praetor.model.agentless.OwnedInstanceRequest;
import dev.praetor.model.agentless.OwnedInstances;
import dev.praetor.model.agentless.OwnedListRequest;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.agentless.CheckTracker;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.GetOwnedInstance;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.KeyBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads cluster-owned instances. The leader adds the outputs that it has not written. */
record AgentlessReads(Watches watches, CheckTracker tracker) {

    Reply<RpcResponse<OwnedInstances>> get(OwnedInstanceRequest request, Permissions permissions) {
        GetOwnedInstance query = new GetOwnedInstance(request.serviceId());
        Supplier<Reply<RpcResponse<OwnedInstances>>> read =
                () -> watches.once(state -> get(query, permissions, state), request.options());
        if (request.options().minQueryIndex() == 0) {
            return read.get();
        }
        // The first read denies a request before it blocks.
        return read.get()
                .then(_ ->
                        watches.read(Read.row(query, (_, meta) -> meta).authorizedFor(permissions), request.options()))
                .then(_ -> read.get());
    }

    private RpcResponse<OwnedInstances> get(GetOwnedInstance query, Permissions permissions, StateSnapshot state) {
        Indexed<Optional<NodeService>> found = query.run(state);
        found.value().ifPresent(service -> {
            permissions.require(Resource.SERVICE, Access.READ, service.service());
            permissions.require(Resource.NODE, Access.READ, Agentless.NODE);
        });
        return Responses.unshared(new OwnedInstances(
                found.value().stream()
                        .map(service -> withChecks(service, state))
                        .toList(),
                watches.metaSource().meta(found.index())));
    }

    Reply<RpcResponse<OwnedInstances>> list(OwnedListRequest request, Permissions permissions) {
        return watches.once(state -> list(request, permissions, state), request.options());
    }

    private RpcResponse<OwnedInstances> list(OwnedListRequest request, Permissions permissions, StateSnapshot state) {
        List<ServiceInstance> all = request.serviceName().isEmpty()
                ? CatalogReads.services(state, Agentless.NODE)
                : named(request.serviceName(), state);
        boolean readsNode = permissions.allows(Resource.NODE, Access.READ, Agentless.NODE);
        List<OwnedInstance> visible = all.stream()
                .map(ServiceInstance::service)
                .filter(service -> readsNode && permissions.allows(Resource.SERVICE, Access.READ, service.service()))
                .map(service -> request.withChecks() ? withChecks(service, state) : new OwnedInstance(service, null))
                .toList();
        QueryMeta meta = watches.metaSource().meta(state.index());
        return Responses.unshared(new OwnedInstances(
                visible, meta.filteredByAcls(permissions.hasToken() && visible.size() < all.size())));
    }

    /** Unlike the catalog, an agent matches the name exactly. */
    private static List<ServiceInstance> named(String name, StateSnapshot state) {
        return state
                .table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_NAME)
                .prefix(new KeyBuilder().name(name).name(Agentless.NODE).build())
                .toList()
                .stream()
                .filter(instance -> instance.service().service().equals(name))
                .toList();
    }

    private OwnedInstance withChecks(NodeService service, StateSnapshot state) {
        return new OwnedInstance(
                service,
                CatalogReads.checks(state, Agentless.NODE, service.id()).stream()
                        .map(tracker::withLatestOutput)
                        .toList());
    }
}
