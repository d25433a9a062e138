package dev.praetor.envoy.outbound;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.input.ImportedService;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.util.List;
import java.util.Optional;

/** A service in a peer, which proxies reach through the peer's mesh gateways. */
public record PeerTarget(Input.Imported service) {

    /** Returns the name of the target's cluster. It is absent until the peering is established. */
    Optional<String> clusterName(Reader reader) {
        return reader.get(new PeerDomain(service.peer()))
                .map(domain -> service.service() + ".default." + service.peer() + ".external." + domain);
    }

    /** Returns the target's identity, without depending on the health of the peer's gateways. */
    public Optional<ImportedService.Identity> identity(Reader reader) {
        return reader.get(new IdentityOf(service));
    }

    /** Returns endpoints with the WAN addresses of the peer's gateways. */
    public Endpoints remoteEndpoints(String cluster) {
        // A peer's datacenter may have the name of the local one, so the caller's datacenter is left empty.
        return new Endpoints(cluster, new GatewaysOf(service), false, null, "");
    }

    /** Adds the target's cluster and endpoints. A target that is unavailable gets a cluster without endpoints. */
    void addTo(Manifest.Builder manifest, Reader reader, Message cluster, String gatewayMode, Caller caller) {
        String name = cluster.string("name");
        Optional<ImportedService.Identity> identity = clusterName(reader).flatMap(_ -> identity(reader));
        if (identity.isEmpty()) {
            manifest.add(new FixedResource(ResourceType.CLUSTER, Clusters.unreachable(name)));
            manifest.warn(unavailable(reader));
            return;
        }
        Endpoints endpoints = gatewayMode.equals("local")
                ? new Endpoints(
                        name,
                        new GatewaysOf(service),
                        false,
                        new Input.MeshGateways(caller.datacenter()),
                        caller.datacenter())
                : remoteEndpoints(name);
        manifest.add(new PeerCluster(cluster, caller, service.peer(), identity.get(), endpoints));
        manifest.add(endpoints);
    }

    /** Says why the target gets no traffic. */
    String unavailable(Reader reader) {
        return GoQuote.quote(service.service()) + " in peer " + GoQuote.quote(service.peer())
                + " gets no traffic, because "
                + (clusterName(reader).isEmpty()
                        ? "the peering is not established"
                        : "the peer does not export it or has no mesh gateway");
    }

    private record PeerDomain(String peer) implements Derived<Optional<String>> {
        @Override
        public Optional<String> compute(Reader reader) {
            return reader.get(new Input.BundleOfPeer(peer)).map(PeerBundle::trustDomain);
        }
    }

    private record IdentityOf(Input.Imported service) implements Derived<Optional<ImportedService.Identity>> {
        @Override
        public Optional<ImportedService.Identity> compute(Reader reader) {
            return reader.get(service).identity();
        }
    }

    private record GatewaysOf(Input.Imported service) implements Derived<List<Instance>> {
        @Override
        public List<Instance> compute(Reader reader) {
            return reader.get(service).gateways();
        }
    }

    private record PeerCluster(
            Message cluster, Caller caller, String peer, ImportedService.Identity identity, Endpoints endpoints)
            implements ResourceKey {

        @Override
        public ResourceType type() {
            return ResourceType.CLUSTER;
        }

        @Override
        public String name() {
            return cluster.string("name");
        }

        @Override
        public Resource compute(Reader reader) {
            Input.BundleOfPeer key = new Input.BundleOfPeer(peer);
            PeerBundle bundle = reader.get(key).orElseThrow(() -> UnavailableException.waitingFor(key));
            Message discovered =
                    endpoints.gateways() == null && cluster.string("type").equals("EDS")
                            ? HostNames.cluster(reader, cluster, endpoints, false, caller.ipv6())
                                    .orElse(cluster)
                            : cluster;
            return Resource.of(
                    this,
                    discovered.with(
                            "transport_socket",
                            caller.tls().peerSocket(reader, identity.sni(), identity.spiffeIds(), bundle)));
        }
    }
}
