package dev.praetor.server.endpoint.internal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.filter.Filter;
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
import dev.praetor.state.gateway.DumpServices;
import dev.praetor.state.table.Scope;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists all service instances, or those of one kind, with their nodes and checks. Also lists the services of all
 * gateways.
 */
public record InternalServiceDump(Watches watches)
        implements ServiceMethod<ServiceDumpRequest, IndexedNodesWithGateways> {

    private static final AclFilter<DumpServices.Dump> READABLE =
            new AclFilter<>(List.of(Resource.NODE, Resource.SERVICE), InternalServiceDump::readable);

    @Override
    public Reply<RpcResponse<IndexedNodesWithGateways>> call(ServiceDumpRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new DumpServices(
                                        Scope.ofPeer(request.peerName()),
                                        request.useServiceKind() ? request.serviceKind() : null,
                                        !request.nodesOnly()
                                                && request.peerName().isEmpty()),
                                new Matching(Filters.expression(request.options(), CheckServiceNodeSelectors.ALL)),
                                (dump, meta) -> new IndexedNodesWithGateways(
                                        imported(dump),
                                        Filters.keep(dump.instances(), instance -> !isImported(instance)),
                                        dump.gateways().isEmpty() ? null : dump.gateways(),
                                        meta))
                        .withAclFilter(permissions, READABLE),
                request.options());
    }

    private static @Nullable List<CheckServiceNode> imported(DumpServices.Dump dump) {
        List<CheckServiceNode> imported = Filters.keep(dump.instances(), InternalServiceDump::isImported);
        return imported.isEmpty() ? null : imported;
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

    /** Selects the instances that match the filter expression. */
    record Matching(Filter<CheckServiceNode> expression) implements ViewRule<DumpServices.Dump, DumpServices.Dump> {
        @Override
        public DumpServices.Dump apply(DumpServices.Dump dump) {
            return expression.isEmpty()
                    ? dump
                    : new DumpServices.Dump(Filters.keep(dump.instances(), expression), dump.gateways());
        }
    }
}
