package dev.praetor.server.endpoint.internal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.catalog.IndexedNodesWithGatewaysBuilder;
import dev.praetor.model.catalog.ServiceSummaries;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.AclFilter;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.CountHealth;
import dev.praetor.state.gateway.DumpServices;
import dev.praetor.state.table.Scope;
import java.util.List;

/**
 * Lists all service instances, or those of one kind, with their nodes and checks. Also lists the services of all
 * gateways. A summary counts only what the caller may read.
 */
public record InternalServiceDump(Watches watches)
        implements ServiceMethod<ServiceDumpRequest, IndexedNodesWithGateways> {

    private static final AclFilter<DumpServices.Dump> READABLE =
            new AclFilter<>(List.of(Resource.NODE, Resource.SERVICE), InternalServiceDump::readable);

    @Override
    public Reply<RpcResponse<IndexedNodesWithGateways>> call(ServiceDumpRequest request, Permissions permissions) {
        if (request.summary().equals(ServiceDumpRequest.HEALTH)) {
            return countHealth(request, permissions);
        }
        DumpServices query = new DumpServices(
                Scope.ofPeer(request.peerName()),
                request.useServiceKind() ? request.serviceKind() : null,
                !request.nodesOnly() && request.peerName().isEmpty());
        Contents contents =
                new Contents(Filters.expression(request.options(), CheckServiceNodeSelectors.ALL), request.summary());
        return watches.read(
                Read.listing(
                                query,
                                contents,
                                (found, meta) -> IndexedNodesWithGatewaysBuilder.from(found)
                                        .meta(meta)
                                        .build())
                        .withAclFilter(permissions, READABLE),
                request.options());
    }

    private Reply<RpcResponse<IndexedNodesWithGateways>> countHealth(
            ServiceDumpRequest request, Permissions permissions) {
        Authorizer authorizer = permissions.authorizer();
        return watches.read(
                Read.listing(
                                new CountHealth(authorizer, AclFilters.canReadImported(authorizer)),
                                (found, meta) -> new IndexedNodesWithGatewaysBuilder()
                                        .health(found.counts())
                                        .meta(meta.filteredByAcls(found.incomplete() && permissions.hasToken()))
                                        .build())
                        .authorizedFor(permissions),
                request.options());
    }

    private static boolean isImported(CheckServiceNode instance) {
        return instance.node() != null && !instance.node().peerName().isEmpty();
    }

    private static DumpServices.Dump readable(Authorizer authorizer, DumpServices.Dump all) {
        DumpServices.Dump visible = new DumpServices.Dump(
                AclFilters.HEALTHY_INSTANCES.visible().apply(authorizer, all.instances()),
                Filters.keep(
                        all.gateways(),
                        link -> authorizer.allows(
                                        Resource.SERVICE,
                                        Access.READ,
                                        link.gateway().name())
                                && authorizer.allows(
                                        Resource.SERVICE,
                                        Access.READ,
                                        link.service().name())));
        return visible.instances().size() == all.instances().size()
                        && visible.gateways().size() == all.gateways().size()
                ? all
                : visible;
    }

    /** Selects the instances that match the filter expression, and builds a response without metadata. */
    record Contents(Filter<CheckServiceNode> expression, String summary)
            implements ViewRule<DumpServices.Dump, IndexedNodesWithGateways> {

        @Override
        public IndexedNodesWithGateways apply(DumpServices.Dump dump) {
            List<CheckServiceNode> instances = Filters.keep(dump.instances(), expression);
            IndexedNodesWithGatewaysBuilder summarized = new IndexedNodesWithGatewaysBuilder();
            return switch (summary) {
                case ServiceDumpRequest.SERVICES, ServiceDumpRequest.SERVICES_WITH_INSTANCES ->
                    summarized
                            .summaries(ServiceSummaries.of(
                                    listing(instances, dump),
                                    summary.equals(ServiceDumpRequest.SERVICES_WITH_INSTANCES)))
                            .build();
                default -> listing(instances, dump);
            };
        }

        private static IndexedNodesWithGateways listing(List<CheckServiceNode> instances, DumpServices.Dump dump) {
            List<CheckServiceNode> imported = Filters.keep(instances, InternalServiceDump::isImported);
            return new IndexedNodesWithGateways(
                    imported.isEmpty() ? null : imported,
                    Filters.keep(instances, instance -> !isImported(instance)),
                    dump.gateways().isEmpty() ? null : dump.gateways(),
                    QueryMetaCodec.ZERO);
        }
    }
}
