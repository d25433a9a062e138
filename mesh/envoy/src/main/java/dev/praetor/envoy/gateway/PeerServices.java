package dev.praetor.envoy.gateway;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.inbound.ClientIdentity;
import dev.praetor.envoy.inbound.RequestNormalization;
import dev.praetor.envoy.input.ImportedService;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.input.TrustDomain;
import dev.praetor.envoy.input.TrustedPeers;
import dev.praetor.envoy.outbound.Chains;
import dev.praetor.envoy.outbound.ExportedChain;
import dev.praetor.envoy.outbound.Names;
import dev.praetor.envoy.outbound.PeerTarget;
import dev.praetor.envoy.rbac.CertificateGuard;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.config.Protocols;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The part of a mesh gateway that carries service traffic from and to peers. */
record PeerServices(String gateway, String datacenter, GatewaySettings.Dialing dialing, ListenerOptions options) {

    void addTo(Gateway target) {
        target.include("exported services", new Exported(this));
        target.include("imported services", new Imported(gateway, dialing));
    }

    /** Returns a filter chain for each exported service. Connections to imported ones use the default chain. */
    List<Message> filterChains(Reader reader) {
        List<Message> chains = new ArrayList<>();
        new TreeMap<>(Parts.orElse(reader, new Input.Exports(), Map.of()))
                .forEach((service, peers) ->
                        chains.addAll(Parts.orElse(reader, new FilterChainOf(this, service, peers), List.of())));
        return chains;
    }

    private ExportedChain chainOf(String service) {
        return new ExportedChain(service, datacenter, dialing.fetchTimeout());
    }

    private record Exported(PeerServices owner) implements Derived<Manifest> {
        @Override
        public Manifest compute(Reader reader) {
            Manifest.Builder manifest = new Manifest.Builder();
            new TreeMap<>(reader.get(new Input.Exports()))
                    .forEach((service, peers) -> manifest.attempt(
                            "exported service " + GoQuote.quote(service), Gateway.BACKEND_TYPES, () -> {
                                // Reports why the listener lacks the filter chain, as when the token lacks mesh:write.
                                reader.get(new FilterChainOf(owner, service, peers));
                                manifest.addAll(reader.get(owner.chainOf(service)));
                            }));
            return manifest.build();
        }
    }

    /** TCP stays encrypted. For HTTP, the gateway terminates TLS so that it can apply the service's routes. */
    private record FilterChainOf(PeerServices owner, String service, List<String> peers)
            implements Derived<List<Message>> {
        @Override
        public List<Message> compute(Reader reader) {
            CompiledDiscoveryChain chain = owner.chainOf(service).chain(reader);
            String stats = "mesh_gateway_local_peered." + Names.stats(service, owner.datacenter());
            String trustDomain = reader.get(new TrustDomain());
            List<String> serverNames = peers.stream()
                    .map(peer -> service + ".default.default." + peer + ".external." + trustDomain)
                    .toList();
            if (Protocols.isHttp(chain.protocol())) {
                return List.of(SniListeners.matchingExactly(serverNames, http(reader, stats, chain.protocol())));
            }
            String cluster = Names.cluster(
                    chain, Chains.resolver(chain, chain.node(chain.startNode())).target());
            return List.of(SniListeners.matchingExactly(
                    serverNames, Message.of("filters", List.of(owner.options().tcpProxy(stats, cluster)))));
        }

        private Message http(Reader reader, String stats, String protocol) {
            List<PeerBundle> trusted =
                    reader.get(new TrustedPeers(new Input.PeerBundles(owner.gateway(), true))).stream()
                            .filter(bundle -> peers.contains(bundle.peer()))
                            .toList();
            Message fields = RequestNormalization.read(reader)
                    .applyTo(Routes.rds(service, owner.dialing().fetchTimeout()))
                    .withAll(ClientIdentity.ATTESTING);
            Message guard = CertificateGuard.forMeshGateway(reader.get(new TrustDomain()));
            return Message.of(
                            "filters", List.of(guard, owner.options().httpManager(stats, protocol, List.of(), fields)))
                    .with(
                            "transport_socket",
                            MeshTls.MESH_GATEWAY.downstreamSocket(reader, List.of(), List.of(), trusted));
        }
    }

    /** A cluster for each imported service, named after the SNI that sidecars in {@code local} mode send. */
    private record Imported(String gateway, GatewaySettings.Dialing dialing) implements Derived<Manifest> {
        @Override
        public Manifest compute(Reader reader) {
            Manifest.Builder manifest = new Manifest.Builder();
            for (Input.Imported service : reader.get(new Input.Imports())) {
                manifest.attempt(
                        "imported service " + GoQuote.quote(service.service()),
                        Gateway.BACKEND_TYPES,
                        () -> add(manifest, reader, service));
            }
            return manifest.build();
        }

        private void add(Manifest.Builder manifest, Reader reader, Input.Imported service) {
            PeerTarget target = new PeerTarget(service);
            Optional<String> sni = target.identity(reader).map(ImportedService.Identity::sni);
            Optional<PeerBundle> peer = reader.get(new TrustedPeers(new Input.PeerBundles(gateway, true))).stream()
                    .filter(bundle -> bundle.peer().equals(service.peer()))
                    .findFirst();
            if (sni.isEmpty() || peer.isEmpty()) {
                return;
            }
            // The peer chooses the name, and must not attract the traffic of a local service or another peer.
            if (sni.get().endsWith(".external." + peer.get().trustDomain())) {
                new GatewayCluster(target.remoteEndpoints(sni.get()), GatewayCluster.fields(dialing, true), dialing)
                        .addTo(manifest);
            } else {
                manifest.warn("ignoring the " + service.describe() + ": the server name " + GoQuote.quote(sni.get())
                        + " is outside the peer's trust domain");
            }
        }
    }
}
