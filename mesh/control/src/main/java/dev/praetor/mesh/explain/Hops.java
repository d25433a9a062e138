package dev.praetor.mesh.explain;

import dev.praetor.base.Lists;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.peering.Peering;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What lies between a source and its targets.
 *
 * @param meshGateways the mesh gateways on the way, by datacenter
 * @param peerings the peering with each peer that has a target, if it exists
 * @param linked the instances that terminating gateways forward to, by target ID; absent for a destination
 */
record Hops(
        Map<String, Lookup<IndexedCheckServiceNodes>> meshGateways,
        Map<String, Lookup<Optional<Peering>>> peerings,
        Map<String, Lookup<IndexedCheckServiceNodes>> linked) {

    /** Returns the datacenters whose mesh gateways carry a target's traffic, in order. A peer's own are not listed. */
    static List<String> gatewayDatacenters(DiscoveryTarget target, String local) {
        String mode = target.meshGateway().mode();
        if (!target.peer().isEmpty()) {
            return mode.equals("local") ? List.of(local) : List.of();
        }
        if (target.datacenter().equals(local)) {
            return List.of();
        }
        return switch (mode) {
            case "local" -> List.of(local, target.datacenter());
            case "remote" -> List.of(target.datacenter());
            default -> List.of();
        };
    }

    /** Returns whether a target's mesh instances are all terminating gateways. */
    static boolean isTerminated(@Nullable IndexedCheckServiceNodes found) {
        List<CheckServiceNode> nodes = found == null ? List.of() : Lists.orEmpty(found.nodes());
        return !nodes.isEmpty()
                && nodes.stream()
                        .allMatch(node ->
                                node.service() != null && node.service().kind().equals(Proxy.TERMINATING_GATEWAY));
    }
}
