package dev.praetor.server.endpoint.mesh;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.mesh.IndexedServiceTopology;
import dev.praetor.model.mesh.ServiceTopology;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.AclFilter;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.mesh.GetServiceTopology;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads a service's upstreams and downstreams. */
record InternalServiceTopology(Watches watches, Consensus consensus, boolean defaultAllow)
        implements ServiceMethod<ServiceSpecificRequest, IndexedServiceTopology> {

    private static final AclFilter<ServiceTopology> READABLE =
            new AclFilter<>(List.of(Resource.NODE, Resource.SERVICE), InternalServiceTopology::readable);

    @Override
    public Reply<RpcResponse<IndexedServiceTopology>> call(ServiceSpecificRequest request, Permissions permissions) {
        if (request.serviceName().isEmpty()) {
            throw new RpcException("Must provide a service name");
        }
        String kind = request.serviceKind();
        if (!List.of("", GatewayLinks.INGRESS, APIGatewayConfigEntry.KIND).contains(kind)) {
            throw new RpcException("unsupported kind " + GoQuote.quote(kind));
        }
        if (kind.equals(APIGatewayConfigEntry.KIND)
                && FindEntries.get(consensus.snapshot(), kind, request.serviceName()) == null) {
            throw new RpcException("not an APIGateway");
        }
        return watches.read(
                Read.listing(
                                new GetServiceTopology(request.serviceName(), kind, defaultAllow),
                                new Summarizing(request.summarize() != null),
                                (topology, meta) ->
                                        new IndexedServiceTopology(topology, meta.resultsFilteredByAcls(), meta))
                        .withAclFilter(permissions, READABLE),
                request.options());
    }

    private record Summarizing(boolean enabled) implements ViewRule<ServiceTopology, ServiceTopology> {
        @Override
        public ServiceTopology apply(ServiceTopology topology) {
            return enabled ? topology.summarized() : topology;
        }
    }

    private static ServiceTopology readable(Authorizer authorizer, ServiceTopology all) {
        ServiceTopology visible = new ServiceTopology(
                instances(authorizer, all.upstreams()),
                instances(authorizer, all.downstreams()),
                byName(authorizer, all.upstreamDecisions()),
                byName(authorizer, all.downstreamDecisions()),
                all.metricsProtocol(),
                all.transparentProxy(),
                byName(authorizer, all.upstreamSources()),
                byName(authorizer, all.downstreamSources()),
                null,
                null);
        return visible.equals(all) ? all : visible;
    }

    private static @Nullable List<CheckServiceNode> instances(
            Authorizer authorizer, @Nullable List<CheckServiceNode> all) {
        return all == null ? null : AclFilters.HEALTHY_INSTANCES.visible().apply(authorizer, all);
    }

    private static <V> @Nullable Map<String, V> byName(Authorizer authorizer, @Nullable Map<String, V> all) {
        if (all == null) {
            return null;
        }
        Map<String, V> visible = new TreeMap<>(all);
        visible.keySet().removeIf(name -> !authorizer.allows(Resource.SERVICE, Access.READ, name));
        return visible;
    }
}
