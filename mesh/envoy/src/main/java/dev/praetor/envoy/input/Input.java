package dev.praetor.envoy.input;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.resource.Key;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.chain.ChainOverrides;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The key of a value that comes from the catalog, the CA or the agent. Keys carry no token: whoever supplies the values
 * decides whose permissions apply. Values hold no modify index or check output, so they are equal unless proxies are
 * affected.
 */
public sealed interface Input<T> extends Key<T> {

    /** A proxy's registration, with central configuration merged. It is loading while the proxy is not registered. */
    record Registration(String node, String proxyId) implements Input<Proxy> {
        @Override
        public String describe() {
            return "registration of proxy " + GoQuote.quote(proxyId) + " on node " + GoQuote.quote(node);
        }
    }

    /**
     * A service's compiled discovery chain, including its virtual IPs.
     *
     * @param datacenter the datacenter to evaluate the chain in; the local servers compile it
     */
    record Chain(String service, String datacenter, ChainOverrides overrides) implements Input<CompiledDiscoveryChain> {
        @Override
        public String describe() {
            return "discovery chain of " + GoQuote.quote(service);
        }
    }

    /**
     * The mesh-capable instances of a service (proxies, native instances and terminating gateways) of any health.
     *
     * @param filter a subset's filter expression, or empty
     */
    record Instances(String service, String datacenter, String filter) implements Input<List<Instance>> {
        /** Returns the filter to query with. Terminating gateways always pass, because they apply the subset. */
        public String queryFilter() {
            // "or" has the lowest precedence.
            return filter.isEmpty() ? "" : "Service.Kind == \"" + Proxy.TERMINATING_GATEWAY + "\" or " + filter;
        }

        @Override
        public String describe() {
            return "instances of " + GoQuote.quote(service) + " in " + datacenter;
        }
    }

    /** The result of a prepared query that is executed with {@code Connect} set. It has to be polled. */
    record QueryInstances(String query, String datacenter) implements Input<List<Instance>> {
        @Override
        public String describe() {
            return "result of prepared query " + GoQuote.quote(query) + " in " + datacenter;
        }
    }

    /** The instances of kind {@code mesh-gateway} in a datacenter. */
    record MeshGateways(String datacenter) implements Input<List<Instance>> {
        @Override
        public String describe() {
            return "mesh gateways in " + datacenter;
        }
    }

    /** The instances of the local terminating gateways that are linked to a destination. */
    record TerminatingGateways(String service) implements Input<List<Instance>> {
        @Override
        public String describe() {
            return "terminating gateways of " + GoQuote.quote(service);
        }
    }

    /** The intentions whose destination is the service or the wildcard, highest precedence first. */
    record Intentions(String service) implements Input<List<IntentionRule>> {
        @Override
        public String describe() {
            return "intentions of " + GoQuote.quote(service);
        }
    }

    /** The sorted names of the services that intentions allow a service to call. */
    record IntentionUpstreams(String service) implements Input<List<String>> {
        @Override
        public String describe() {
            return "allowed upstreams of " + GoQuote.quote(service);
        }
    }

    /** The sorted names of the destinations (service defaults with {@code Destination}) that a service may call. */
    record IntentionDestinations(String service) implements Input<List<String>> {
        @Override
        public String describe() {
            return "allowed destinations of " + GoQuote.quote(service);
        }
    }

    /** Whether the proxy is known to support {@code X25519MLKEM768}. Envoy rejects a resource with an unknown curve. */
    record PostQuantum() implements Input<Boolean> {
        @Override
        public String describe() {
            return "support for post-quantum key exchange";
        }
    }

    /** Whether a connection that matches no intention is allowed. */
    record DefaultAllow() implements Input<Boolean> {
        @Override
        public String describe() {
            return "default intention policy";
        }
    }

    /** A config entry, with its hash and indexes set to zero. */
    record Entry(String kind, String name) implements Input<Optional<ConfigEntry>> {

        public static final Entry MESH = new Entry(MeshConfigEntry.KIND, "mesh");

        @Override
        public String describe() {
            return kind + " config entry " + GoQuote.quote(name);
        }
    }

    /** All config entries of a kind in order of their names, with their hashes and indexes set to zero. */
    record Entries(String kind) implements Input<List<ConfigEntry>> {
        @Override
        public String describe() {
            return kind + " config entries";
        }
    }

    /** The trust domain and the CA's roots. It is loading until the CA has a root. */
    record Roots() implements Input<TrustBundle> {
        @Override
        public String describe() {
            return "CA roots";
        }
    }

    /** A service's leaf certificate, which is also valid for the given host names. */
    record Leaf(String service, List<String> dnsNames) implements Input<LeafCertificate> {
        public Leaf(String service) {
            this(service, List.of());
        }

        @Override
        public String describe() {
            return "leaf certificate of " + GoQuote.quote(service);
        }
    }

    /** The HTTP and gRPC checks that a proxy exposes for its service instance. */
    record Checks(String node, String proxyId) implements Input<ExposedChecks> {
        @Override
        public String describe() {
            return "exposed checks of " + GoQuote.quote(proxyId);
        }
    }

    /** The instances that are registered under a service's own name in the local datacenter, of any health. */
    record PlainInstances(String service, String filter) implements Input<List<Instance>> {
        @Override
        public String describe() {
            return "instances of " + GoQuote.quote(service);
        }
    }

    /** The sorted names of all services in the local datacenter. */
    record ServiceNames() implements Input<List<String>> {
        @Override
        public String describe() {
            return "list of services";
        }
    }

    /** A service's defaults, merged with the proxy defaults. */
    record ServiceDefaults(String service) implements Input<ServiceSettings> {
        @Override
        public String describe() {
            return "central configuration of " + GoQuote.quote(service);
        }
    }

    /** The services that the wildcards in a gateway's config entry stand for. */
    record WildcardServices(String kind, String gateway) implements Input<List<WildcardService>> {
        @Override
        public String describe() {
            return "services of gateway " + GoQuote.quote(gateway);
        }
    }

    /** The sorted names of the known datacenters, including the local one. They have to be polled. */
    record Datacenters() implements Input<List<String>> {
        @Override
        public String describe() {
            return "list of datacenters";
        }
    }

    /** The mesh gateways in the replicated federation states, by datacenter. */
    record FederatedGateways() implements Input<Map<String, List<Instance>>> {
        @Override
        public String describe() {
            return "federation states";
        }
    }

    /** The servers of the local datacenter. */
    record Servers() implements Input<List<Server>> {
        @Override
        public String describe() {
            return "list of servers";
        }
    }

    /** The agent's DNS domain, followed by its alternative domain if it has one. Each ends in a dot. */
    record DnsDomains() implements Input<List<String>> {
        @Override
        public String describe() {
            return "DNS domains";
        }
    }

    /** The certificate with which mesh gateways terminate the HTTP traffic of peers. */
    record GatewayLeaf() implements Input<LeafCertificate> {
        @Override
        public String describe() {
            return "leaf certificate of the mesh gateway";
        }
    }

    /**
     * The trust bundles of the peers that a service is exported to, in order of their names.
     *
     * @param meshGateway whether the service is a mesh gateway, which gets the bundles of all peers
     */
    record PeerBundles(String service, boolean meshGateway) implements Input<List<PeerBundle>> {
        @Override
        public String describe() {
            return "peer trust bundles of " + GoQuote.quote(service);
        }
    }

    /** A peer's trust bundle. It is absent until the peering is established. */
    record BundleOfPeer(String peer) implements Input<Optional<PeerBundle>> {
        @Override
        public String describe() {
            return "trust bundle of peer " + GoQuote.quote(peer);
        }
    }

    /** A mesh service in a peer. */
    record Imported(String service, String peer) implements Input<ImportedService> {
        @Override
        public String describe() {
            return "instances of " + GoQuote.quote(service) + " in peer " + GoQuote.quote(peer);
        }
    }

    /** The mesh services that peers export to this cluster, sorted by peer and name. */
    record Imports() implements Input<List<Imported>> {
        @Override
        public String describe() {
            return "list of imported services";
        }
    }

    /** The sorted names of the peers that each mesh service is exported to, by service. */
    record Exports() implements Input<Map<String, List<String>>> {
        @Override
        public String describe() {
            return "list of exported services";
        }
    }

    /** The addresses of the peers that this cluster dials, by the server name in their certificates. */
    record DialedPeers() implements Input<Map<String, List<ServiceAddress>>> {
        @Override
        public String describe() {
            return "list of peerings";
        }
    }
}
