package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.input.ImportedService;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.time.Duration;
import java.util.List;

/** An upstream in a peer. The peer applies its own routers and resolvers, and decides the protocol. */
record PeerUpstream(String id, PeerTarget target, UpstreamSettings settings, Caller caller) implements UpstreamKey {

    /** Returns whether the peering is established. Until then, the upstream has no resources. */
    boolean isEstablished(Reader reader) {
        return target.clusterName(reader).isPresent();
    }

    /** Returns the addresses under which applications dial the upstream through a transparent proxy. */
    List<String> virtualIps(Reader reader) {
        return reader.get(new VirtualIps(target.service()));
    }

    @Override
    public Derived<UpstreamFilter> filter() {
        return new PeerFilter(id, target);
    }

    @Override
    public boolean allowsEscapeHatches(Reader reader) {
        return true;
    }

    @Override
    public Manifest compute(Reader reader) {
        Manifest.Builder manifest = new Manifest.Builder();
        target.clusterName(reader)
                .ifPresentOrElse(
                        name -> target.addTo(
                                manifest, reader, cluster(reader, name), settings.meshGatewayMode(), caller),
                        () -> manifest.warn(target.unavailable(reader)));
        return manifest.build();
    }

    private Message cluster(Reader reader, String name) {
        if (!settings.clusterJson().isEmpty()) {
            return FixedResource.parse(ResourceType.CLUSTER, "envoy_cluster_json", settings.clusterJson())
                    .message();
        }
        Duration timeout =
                settings.connectTimeout().isZero() ? ProxySettings.DEFAULT_CONNECT_TIMEOUT : settings.connectTimeout();
        Message cluster = Clusters.service(name, timeout, caller).with("alt_stat_name", null);
        // The health of the peer's gateways says nothing about the service, so Envoy may eject all of them.
        return Clusters.configure(cluster, settings, protocol(reader, target))
                .with("outlier_detection.max_ejection_percent", 100);
    }

    private static String protocol(Reader reader, PeerTarget target) {
        return target.identity(reader).map(ImportedService.Identity::protocol).orElse("tcp");
    }

    private record PeerFilter(String id, PeerTarget target) implements Derived<UpstreamFilter> {
        @Override
        public UpstreamFilter compute(Reader reader) {
            Input.Imported service = target.service();
            String cluster = target.clusterName(reader)
                    .orElseThrow(() -> UnavailableException.waitingFor(new Input.BundleOfPeer(service.peer())));
            return UpstreamFilter.toPeer(
                    service.service() + ".default." + service.peer(), protocol(reader, target), id, cluster);
        }
    }

    private record VirtualIps(Input.Imported service) implements Derived<List<String>> {
        @Override
        public List<String> compute(Reader reader) {
            return reader.get(service).gateways().stream()
                    .flatMap(gateway -> gateway.virtualIps().stream())
                    .distinct()
                    .sorted()
                    .toList();
        }
    }
}
