package dev.praetor.protocol;

import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.peering.IndexedExportedServiceList;
import dev.praetor.model.peering.IndexedExportedServiceListCodec;
import dev.praetor.model.peering.IndexedPeeredServiceList;
import dev.praetor.model.peering.IndexedPeeredServiceListCodec;
import dev.praetor.model.peering.IndexedPeerings;
import dev.praetor.model.peering.IndexedPeeringsCodec;
import dev.praetor.model.peering.IndexedResolvedExports;
import dev.praetor.model.peering.IndexedResolvedExportsCodec;
import dev.praetor.model.peering.IndexedTrustBundles;
import dev.praetor.model.peering.IndexedTrustBundlesCodec;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.peering.PeeringQueryCodec;
import dev.praetor.model.peering.PeeringRequest;
import dev.praetor.model.peering.PeeringRequestCodec;
import dev.praetor.model.peering.SecretExchange;
import dev.praetor.model.peering.SecretExchangeCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;

/**
 * The RPC methods of cluster peering. Consul has those named {@code Peering.*} only as gRPC methods, which call these.
 */
public final class PeeringMethods {

    public static final Method<PeeringQuery, IndexedPeerings> LIST =
            read("Peering.List", require(Resource.PEERING, Access.READ), IndexedPeeringsCodec.INSTANCE);

    /** Returns one peering, or none. */
    public static final Method<PeeringQuery, IndexedPeerings> READ =
            read("Peering.Read", require(Resource.PEERING, Access.READ), IndexedPeeringsCodec.INSTANCE);

    /** Returns one peer's trust bundle, or none. Needs write access to any service. */
    public static final Method<PeeringQuery, IndexedTrustBundles> TRUST_BUNDLE_READ =
            read("Peering.TrustBundleRead", check(Resource.SERVICE, Access.WRITE), IndexedTrustBundlesCodec.INSTANCE);

    /** Lists the trust bundles of the peers that can reach a service, or of all peers for a mesh gateway. */
    public static final Method<PeeringQuery, IndexedTrustBundles> TRUST_BUNDLES_BY_SERVICE = read(
            "Peering.TrustBundleListByService",
            check(Resource.SERVICE, Access.WRITE),
            IndexedTrustBundlesCodec.INSTANCE);

    /** Lists the exported services with their consumers. */
    public static final Method<PeeringQuery, IndexedResolvedExports> EXPORTED_SERVICES =
            read("Peering.ExportedServices", require(Resource.MESH, Access.READ), IndexedResolvedExportsCodec.INSTANCE);

    /** Lists the services that peers export to this cluster, by name and peer. */
    public static final Method<PeeringQuery, IndexedPeeredServiceList> IMPORTED_SERVICES = new Method<>(
            "Peering.ImportedServices",
            PermissionRules.of(require(Resource.MESH, Access.READ)),
            RateClass.READ,
            Routing.read(),
            PeeringQueryCodec.INSTANCE,
            IndexedPeeredServiceListCodec.INSTANCE);

    /** Returns the token. */
    public static final Method<PeeringRequest, String> GENERATE_TOKEN = write("Peering.GenerateToken", Codecs.STRING);

    public static final Method<PeeringRequest, Boolean> ESTABLISH = write("Peering.Establish", Codecs.BOOL);

    public static final Method<PeeringRequest, Boolean> DELETE = write("Peering.Delete", Codecs.BOOL);

    /** Exchanges a token's establishment secret for a stream secret. */
    public static final Method<SecretExchange, String> EXCHANGE_SECRET = new Method<>(
            "Peering.ExchangeSecret",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.openWrite(_ -> ""),
            SecretExchangeCodec.INSTANCE,
            Codecs.STRING);

    /** Lists the mesh services that are exported to each peer. */
    public static final Method<DCSpecificRequest, IndexedExportedServiceList> EXPORTED_PEERED_SERVICES = new Method<>(
            "Internal.ExportedPeeredServices",
            PermissionRules.of(filter(Resource.SERVICE)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedExportedServiceListCodec.INSTANCE);

    /** Lists the imported mesh services. Needs write access to any service. */
    public static final Method<DCSpecificRequest, IndexedPeeredServiceList> PEERED_UPSTREAMS = new Method<>(
            "Internal.PeeredUpstreams",
            PermissionRules.of(check(Resource.SERVICE, Access.WRITE)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedPeeredServiceListCodec.INSTANCE);

    private PeeringMethods() {}

    private static <R> Method<PeeringQuery, R> read(String name, PermissionRule<PeeringQuery> rule, Codec<R> response) {
        return new Method<>(
                name, PermissionRules.of(rule), RateClass.READ, Routing.read(), PeeringQueryCodec.INSTANCE, response);
    }

    private static <R> Method<PeeringRequest, R> write(String name, Codec<R> response) {
        return new Method<>(
                name,
                PermissionRules.of(require(Resource.PEERING, Access.WRITE)),
                RateClass.WRITE,
                Routing.write(),
                PeeringRequestCodec.INSTANCE,
                response);
    }
}
