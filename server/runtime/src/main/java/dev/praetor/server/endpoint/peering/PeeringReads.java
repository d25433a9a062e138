package dev.praetor.server.endpoint.peering;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.peering.IndexedExportedServiceList;
import dev.praetor.model.peering.IndexedPeeredServiceList;
import dev.praetor.model.peering.IndexedPeerings;
import dev.praetor.model.peering.IndexedResolvedExports;
import dev.praetor.model.peering.IndexedTrustBundles;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.peering.ResolvedExportSelectors;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.ExpressionView;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.peering.PeerStreams;
import dev.praetor.server.peering.PeeringLeader;
import dev.praetor.server.watch.AclFilter;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.interest.Query;
import dev.praetor.state.peering.PeeringQueries;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The peering RPC methods that read. Thread-safe. */
record PeeringReads(Watches watches, PeeringLeader leader, String datacenter) {

    private static final AclFilter<Map<String, List<ServiceName>>> READABLE =
            new AclFilter<>(List.of(Resource.SERVICE), PeeringReads::readable);

    Reply<RpcResponse<IndexedPeerings>> list(PeeringQuery request, Permissions permissions) {
        return peerings(new PeeringQueries.ListPeerings(), request, permissions);
    }

    Reply<RpcResponse<IndexedPeerings>> read(PeeringQuery request, Permissions permissions) {
        return peerings(new PeeringQueries.GetPeering(request.name()), request, permissions);
    }

    /** The stream's state is not replicated, so it does not affect the index. */
    private Reply<RpcResponse<IndexedPeerings>> peerings(
            Query<List<Peering>> query, PeeringQuery request, Permissions permissions) {
        return watches.read(Read.listing(query, IndexedPeerings::new).authorizedFor(permissions), request.options())
                .map(response -> {
                    PeerStreams streams = leader.current();
                    IndexedPeerings stored = response.value();
                    return Responses.unshared(
                            streams == null
                                    ? stored
                                    : new IndexedPeerings(
                                            stored.all().stream()
                                                    .map(streams::withStatus)
                                                    .toList(),
                                            stored.meta()));
                });
    }

    Reply<RpcResponse<IndexedTrustBundles>> bundle(PeeringQuery request, Permissions permissions) {
        requireAnyService(permissions);
        if (request.name().isEmpty()) {
            throw new RpcException("must provide the name of a peering");
        }
        return bundles(new PeeringQueries.ListBundles(request.name()), request, permissions);
    }

    Reply<RpcResponse<IndexedTrustBundles>> bundlesByService(PeeringQuery request, Permissions permissions) {
        permissions.require(Resource.SERVICE, Access.WRITE, request.name());
        if (request.kind().equals("mesh-gateway")) {
            return bundles(new PeeringQueries.ListBundles(""), request, permissions);
        }
        if (request.name().isEmpty()) {
            throw new RpcException("missing service name");
        }
        return bundles(new PeeringQueries.ListBundlesByService(request.name(), datacenter), request, permissions);
    }

    private Reply<RpcResponse<IndexedTrustBundles>> bundles(
            Query<List<TrustBundle>> query, PeeringQuery request, Permissions permissions) {
        return watches.read(
                Read.listing(query, IndexedTrustBundles::new).authorizedFor(permissions), request.options());
    }

    Reply<RpcResponse<IndexedResolvedExports>> exports(PeeringQuery request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new PeeringQueries.ListExports(),
                                new ExpressionView<>(
                                        Filters.expression(request.options(), ResolvedExportSelectors.ALL)),
                                IndexedResolvedExports::new)
                        .authorizedFor(permissions),
                request.options());
    }

    Reply<RpcResponse<IndexedPeeredServiceList>> imports(PeeringQuery request, Permissions permissions) {
        return watches.read(
                Read.listing(new PeeringQueries.ListImports(), IndexedPeeredServiceList::new)
                        .authorizedFor(permissions),
                request.options());
    }

    Reply<RpcResponse<IndexedExportedServiceList>> exportedChains(DCSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(new PeeringQueries.ListExportedChains(datacenter), IndexedExportedServiceList::new)
                        .withAclFilter(permissions, READABLE),
                request.options());
    }

    Reply<RpcResponse<IndexedPeeredServiceList>> peeredUpstreams(DCSpecificRequest request, Permissions permissions) {
        requireAnyService(permissions);
        return watches.read(
                Read.listing(new PeeringQueries.ListPeeredUpstreams(), IndexedPeeredServiceList::new)
                        .authorizedFor(permissions),
                request.options());
    }

    private static void requireAnyService(Permissions permissions) {
        if (!permissions.authorizer().allowsAny(Resource.SERVICE, Access.WRITE)) {
            throw permissions.denied(Resource.SERVICE, Access.WRITE, "any service");
        }
    }

    private static Map<String, List<ServiceName>> readable(
            Authorizer authorizer, Map<String, List<ServiceName>> services) {
        Map<String, List<ServiceName>> visible = new TreeMap<>(services);
        visible.replaceAll((_, names) -> AclFilters.NAMED_SERVICES.visible().apply(authorizer, names));
        visible.values().removeIf(List::isEmpty);
        return visible.equals(services) ? services : visible;
    }
}
