package dev.praetor.grpc.peering;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.server.peering.PeerAddresses;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.catalog.MeshGateways;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.peering.Exports;
import dev.praetor.state.table.Names;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Encodes what this cluster exports. A service is encoded once for all peers. Confined to the leader's executor. */
final class ExportCatalog {

    private static final byte[] NO_INSTANCES = {};

    private final String datacenter;
    private final Map<String, EncodedService> services = new HashMap<>();

    /** The lowercase names of the services besides the exported ones whose instances affect an offer. */
    private final Set<String> infrastructure = new HashSet<>(Set.of("consul"));

    /**
     * The resources for one peer.
     *
     * @param names the exported services, sorted
     * @param services by resource ID; includes empty ones, which remove what the peer imported earlier
     */
    record Offer(List<String> names, Map<String, byte[]> services) {}

    ExportCatalog(String datacenter) {
        this.datacenter = datacenter;
    }

    Offer offer(StateSnapshot state, String peer) {
        SortedSet<String> plain = Exports.services(state, peer);
        SortedMap<String, CompiledDiscoveryChain> chains = Exports.chains(state, peer, datacenter);
        List<CheckServiceNode> gateways = chains.isEmpty() ? List.of() : gateways(state);
        String trustDomain = Objects.requireNonNullElse(CaTables.trustDomain(state), "");
        SortedSet<String> names = new TreeSet<>(plain);
        names.addAll(chains.keySet());
        Map<String, byte[]> resources = new LinkedHashMap<>();
        for (String name : names) {
            if (!Names.lower(name).endsWith(ImportedService.PROXY_SUFFIX)) {
                CompiledDiscoveryChain chain = chains.get(name);
                resources.put(
                        name,
                        services.computeIfAbsent(Names.lower(name), key -> encode(state, key, EncodedService.EMPTY))
                                .resource());
                resources.put(
                        name + ImportedService.PROXY_SUFFIX,
                        chain == null
                                ? NO_INSTANCES
                                : StreamProto.INSTANCES.encode(new StreamProto.Instances(
                                        ExportedInstances.ofChain(chain, gateways, peer, trustDomain))));
            }
        }
        return new Offer(List.copyOf(names), resources);
    }

    /** Encodes a changed service again, and returns it unless no peer imports it. */
    byte @Nullable [] refresh(StateSnapshot state, String lowercaseName) {
        EncodedService service =
                services.computeIfPresent(lowercaseName, (name, earlier) -> encode(state, name, earlier));
        return service == null ? null : service.resource();
    }

    /** Forgets the services that are no longer exported. */
    void retain(Set<String> lowercaseNames) {
        services.keySet().retainAll(lowercaseNames);
    }

    /** Returns whether a change to a service's instances affects more than its own resource. */
    boolean isInfrastructure(String lowercaseName) {
        return infrastructure.contains(lowercaseName);
    }

    /** Returns the trust bundle, or null until the CA is initialized. */
    static byte @Nullable [] bundle(StateSnapshot state) {
        String trustDomain = CaTables.trustDomain(state);
        return trustDomain == null
                ? null
                : PeeringProto.BUNDLE.encode(new TrustBundle(
                        trustDomain,
                        "",
                        CaTables.roots(state).stream().map(CARoot::rootCert).toList(),
                        "",
                        0,
                        0));
    }

    /** Returns the addresses for dialers, or null if there are none. */
    byte @Nullable [] addresses(StateSnapshot state) {
        if (PeerAddresses.throughGateways(state)) {
            gateways(state);
        }
        List<String> addresses = PeerAddresses.advertised(state);
        return addresses.isEmpty() ? null : PeeringProto.ADDRESSES.encode(new PeeringProto.Addresses(addresses));
    }

    private List<CheckServiceNode> gateways(StateSnapshot state) {
        List<CheckServiceNode> gateways = MeshGateways.in(state);
        gateways.forEach(gateway -> infrastructure.add(
                Names.lower(Objects.requireNonNull(gateway.service()).service())));
        return gateways;
    }

    private static EncodedService encode(StateSnapshot state, String name, EncodedService earlier) {
        return earlier.with(new ListCheckServiceNodes(name, false).run(state).value());
    }
}
