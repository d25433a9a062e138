package dev.praetor.server.endpoint.gateway;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.GatewayService;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedGatewayServices;
import dev.praetor.model.catalog.IndexedServiceDump;
import dev.praetor.model.catalog.ServiceInfo;
import dev.praetor.model.intention.IndexedIntentions;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.GatewayMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.endpoint.intention.IntentionPermissions;
import dev.praetor.server.watch.AclFilter;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.gateway.DumpGatewayServices;
import dev.praetor.state.gateway.ListGatewayIntentions;
import dev.praetor.state.gateway.ListGatewayServices;
import dev.praetor.state.gateway.ListServiceGateways;
import java.util.List;

/** Implements {@link GatewayMethods}. */
record GatewayReads(Watches watches) {

    private static final AclFilter<List<GatewayService>> LINKS = new AclFilter<>(
            List.of(Resource.SERVICE), (authorizer, links) -> Filters.keep(links, link -> canRead(authorizer, link)));

    private static final AclFilter<List<ServiceInfo>> INSTANCES = new AclFilter<>(
            List.of(Resource.NODE, Resource.SERVICE),
            (authorizer, dump) -> Filters.keep(dump, instance -> canRead(authorizer, instance)));

    Reply<RpcResponse<IndexedGatewayServices>> services(ServiceSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(new ListGatewayServices(request.serviceName()), IndexedGatewayServices::new)
                        .withAclFilter(permissions, LINKS),
                request.options());
    }

    Reply<RpcResponse<IndexedCheckServiceNodes>> gateways(ServiceSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new ListServiceGateways(required(request.serviceName()), request.serviceKind()),
                                IndexedCheckServiceNodes::new)
                        .withAclFilter(permissions, AclFilters.HEALTHY_INSTANCES),
                request.options());
    }

    Reply<RpcResponse<IndexedServiceDump>> instances(ServiceSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new DumpGatewayServices(required(request.serviceName())),
                                new Summarizing(request.summarize() != null),
                                (found, meta) -> new IndexedServiceDump(found.dump(), meta, found.summaries()))
                        .withAclFilter(permissions, INSTANCES),
                request.options());
    }

    private record Summarizing(boolean enabled) implements ViewRule<List<ServiceInfo>, IndexedServiceDump> {
        @Override
        public IndexedServiceDump apply(List<ServiceInfo> rows) {
            IndexedServiceDump dump = new IndexedServiceDump(rows, QueryMetaCodec.ZERO, null);
            return enabled ? dump.summarized() : dump;
        }
    }

    Reply<RpcResponse<IndexedIntentions>> intentions(IntentionQueryRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new ListGatewayIntentions(required(GatewayMethods.gatewayName(request))),
                                (intentions, meta) -> new IndexedIntentions(intentions, "", meta))
                        .withAclFilter(permissions, IntentionPermissions.VISIBLE),
                request.options());
    }

    private static String required(String name) {
        if (name.isEmpty()) {
            throw new RpcException("Must provide gateway name");
        }
        return name;
    }

    /** Also checks the gateway's stored name: the lookup ignores case, but ACL rules do not. */
    private static boolean canRead(Authorizer authorizer, GatewayService link) {
        return authorizer.allows(Resource.SERVICE, Access.READ, link.gateway().name())
                && authorizer.allows(
                        Resource.SERVICE, Access.READ, link.service().name());
    }

    private static boolean canRead(Authorizer authorizer, ServiceInfo instance) {
        return (instance.gatewayService() == null || canRead(authorizer, instance.gatewayService()))
                && (instance.node() == null
                        || authorizer.allows(
                                Resource.NODE, Access.READ, instance.node().node()))
                && (instance.service() == null
                        || authorizer.allows(
                                Resource.SERVICE,
                                Access.READ,
                                instance.service().service()));
    }
}
