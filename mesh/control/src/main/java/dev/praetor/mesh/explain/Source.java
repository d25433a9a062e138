package dev.praetor.mesh.explain;

import dev.praetor.envoy.input.Proxy;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.Upstream;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The calling service.
 *
 * @param instances its sidecars, with their central configuration, and its native instances; or the instances
 *     of an ingress or API gateway
 * @param filtered whether ACLs hid some instances
 * @param registered whether it has any instance, in or outside the mesh
 * @param routed the services that a gateway routes to; no value and no error if the source is not a gateway
 */
record Source(
        String name,
        List<CheckServiceNode> instances,
        boolean filtered,
        boolean registered,
        Lookup<List<String>> routed) {

    static final String SIDECAR = "connect-proxy";

    Source(String name, List<CheckServiceNode> instances, boolean filtered) {
        this(name, instances, filtered, true, Lookup.missing(""));
    }

    Source(String name, List<CheckServiceNode> instances, boolean filtered, Lookup<List<String>> routed) {
        this(name, instances, filtered, true, routed);
    }

    static Source unregistered(String name) {
        return new Source(name, List.of(), false, false, Lookup.missing(""));
    }

    /** Returns the source's kind if it is an ingress or API gateway. */
    Optional<String> gatewayKind() {
        return services()
                .map(NodeService::kind)
                .filter(kind -> kind.equals(Proxy.INGRESS_GATEWAY) || kind.equals(Proxy.API_GATEWAY))
                .findFirst();
    }

    List<NodeService> sidecars() {
        return services().filter(service -> service.kind().equals(SIDECAR)).toList();
    }

    boolean isNative() {
        return services().anyMatch(service -> service.connect().connectNative());
    }

    /** Returns the sidecars that have a listener for a destination or capture its traffic. */
    List<NodeService> sidecarsFor(String destination) {
        return sidecars().stream()
                .filter(sidecar -> sidecar.proxy().mode().equals("transparent")
                        || upstreams(sidecar, destination).anyMatch(Source::hasListener))
                .toList();
    }

    /** Returns the first upstream for a destination, preferring a local one with a listener. */
    Optional<Upstream> upstream(String destination) {
        return sidecarsFor(destination).stream()
                .flatMap(sidecar -> Stream.concat(upstreams(sidecar, destination), upstreams(sidecar, "*")))
                .min(Comparator.comparing((Upstream upstream) -> !hasListener(upstream))
                        .thenComparing(Upstream::destinationPeer)
                        .thenComparing(Upstream::datacenter));
    }

    static boolean hasListener(Upstream upstream) {
        return upstream.localBindPort() != 0 || !upstream.localBindSocketPath().isEmpty();
    }

    private Stream<NodeService> services() {
        return instances.stream().flatMap(instance -> Stream.ofNullable(instance.service()));
    }

    private static Stream<Upstream> upstreams(NodeService sidecar, String destination) {
        return Stream.ofNullable(sidecar.proxy().upstreams())
                .flatMap(List::stream)
                .filter(upstream -> upstream.destinationName().equals(destination)
                        && !upstream.destinationType().equals("prepared_query"));
    }
}
