package dev.praetor.envoy.gateway;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.MeshEntry;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.Server;
import dev.praetor.envoy.input.TrustDomain;
import dev.praetor.envoy.outbound.Endpoints;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.PeeringMeshConfig;
import dev.praetor.model.peering.PeeringCertificate;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The part of a mesh gateway that connects the servers of peered clusters, if {@code PeerThroughMeshGateways} is set.
 */
record PeerControlPlane(String datacenter, GatewaySettings.Dialing dialing, ListenerOptions options) {

    void addTo(Gateway gateway) {
        gateway.include("peering with the local servers", new ClustersOf(new LocalServers(datacenter), dialing));
        gateway.include("peering with remote servers", new ClustersOf(new RemoteServers(datacenter), dialing));
    }

    /** @param listener the name of the bind address */
    List<Message> filterChains(Reader reader, String listener) {
        List<Message> chains = new ArrayList<>();
        for (Servers servers : Parts.orElse(reader, new LocalServers(datacenter), List.of())) {
            chains.add(forward(servers.name(), "mesh_gateway_local_peering_server." + listener + "." + datacenter));
        }
        for (Servers servers : Parts.orElse(reader, new RemoteServers(datacenter), List.of())) {
            chains.add(forward(servers.name(), "mesh_gateway_remote_peering_servers." + servers.name()));
        }
        return chains;
    }

    private Message forward(String serverName, String stats) {
        return SniListeners.matching(
                List.of(serverName), Message.of("filters", List.of(options.tcpProxy(stats, serverName))));
    }

    private static boolean isEnabled(Reader reader) {
        return MeshEntry.read(reader)
                .map(MeshConfigEntry::peering)
                .filter(PeeringMeshConfig::peerThroughMeshGateways)
                .isPresent();
    }

    /**
     * The servers of one cluster, and the key of their endpoints. The name is both their SNI and the cluster's name.
     */
    private record Servers(String name, List<ServiceAddress> addresses) implements Derived<List<Instance>> {
        @Override
        public List<Instance> compute(Reader reader) {
            return addresses.stream()
                    .map(address ->
                            new Instance(name, "", address, address, Instance.Health.PASSING, 1, false, List.of(), 0))
                    .toList();
        }
    }

    private record ClustersOf(Key<List<Servers>> servers, GatewaySettings.Dialing dialing)
            implements Derived<Manifest> {
        @Override
        public Manifest compute(Reader reader) {
            Manifest.Builder manifest = new Manifest.Builder();
            for (Servers each : reader.get(servers)) {
                new GatewayCluster(
                                new Endpoints(each.name(), each, false, null, ""),
                                GatewayCluster.fields(dialing, false),
                                dialing)
                        .addTo(manifest);
            }
            return manifest.build();
        }
    }

    private record LocalServers(String datacenter) implements Derived<List<Servers>> {
        @Override
        public List<Servers> compute(Reader reader) {
            if (!isEnabled(reader)) {
                return List.of();
            }
            List<ServiceAddress> addresses = new ArrayList<>();
            for (Server server : reader.get(new Input.Servers())) {
                String port = server.meta().getOrDefault("grpc_tls_port", "");
                // Only the leader accepts a stream, and a read replica never leads.
                if (port.matches("[1-9][0-9]{0,4}")
                        && !"true".equals(server.meta().get("read_replica"))) {
                    addresses.add(new ServiceAddress(server.address().address(), Integer.parseInt(port)));
                }
            }
            String name = PeeringCertificate.serverName(datacenter, reader.get(new TrustDomain()));
            return addresses.isEmpty() ? List.of() : List.of(new Servers(name, List.copyOf(addresses)));
        }
    }

    private record RemoteServers(String datacenter) implements Derived<List<Servers>> {

        /** A token supplies the name, which must not collide with another filter chain or cluster. */
        private static final Pattern NAME = Pattern.compile("server\\.[\\w-]+\\.peering\\.[\\w.-]+");

        @Override
        public List<Servers> compute(Reader reader) {
            if (!isEnabled(reader)) {
                return List.of();
            }
            String local = PeeringCertificate.serverName(datacenter, reader.get(new TrustDomain()));
            return new TreeMap<>(reader.get(new Input.DialedPeers()))
                    .entrySet().stream()
                            .filter(peer -> NAME.matcher(peer.getKey()).matches()
                                    && !peer.getKey().equalsIgnoreCase(local))
                            .map(peer -> new Servers(peer.getKey(), peer.getValue()))
                            .toList();
        }
    }
}
