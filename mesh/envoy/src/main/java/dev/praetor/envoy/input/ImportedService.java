package dev.praetor.envoy.input;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.PeeringServiceMeta;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A mesh service that a peer exports to this cluster.
 *
 * @param gateways the peer's mesh gateways, which stand for the service's instances
 * @param identity empty while the peer does not export the service or has no gateway
 */
public record ImportedService(List<Instance> gateways, Optional<Identity> identity) {

    /** How to address the service, and which certificates the peer may present for it. */
    public record Identity(String sni, List<String> spiffeIds, String protocol) {}

    /** Envoy rejects a longer server name. */
    private static final Pattern SERVER_NAME = Pattern.compile("[!-~]{1,255}");

    /** Reduces the result of a health query for the mesh instances of an imported service. */
    public static ImportedService of(List<CheckServiceNode> nodes, String service, String peer) {
        Optional<Identity> identity = nodes.stream()
                .flatMap(node -> Stream.ofNullable(node.service()))
                .flatMap(instance -> Stream.ofNullable(instance.connect().peerMeta()))
                .flatMap(meta -> identity(meta).stream())
                .findFirst();
        return new ImportedService(Instance.of(nodes, service, peer), identity);
    }

    /** Without a SPIFFE ID, a proxy would accept any of the peer's services. */
    private static Optional<Identity> identity(PeeringServiceMeta meta) {
        List<String> names = Objects.requireNonNullElse(meta.sni(), List.of());
        List<String> ids = Objects.requireNonNullElse(meta.spiffeId(), List.of());
        if (names.isEmpty() || !SERVER_NAME.matcher(names.getFirst()).matches() || ids.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Identity(names.getFirst(), ids, meta.protocol().isEmpty() ? "tcp" : meta.protocol()));
    }
}
