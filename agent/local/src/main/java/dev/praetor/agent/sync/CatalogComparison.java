package dev.praetor.agent.sync;

import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.base.Lists;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.state.catalog.CatalogEquality;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a local entry must be written, with the store's own comparison. Before that, it removes the differences
 * that no write of the agent would end: an empty list may come back as a missing one, and the servers own some fields.
 * Pure.
 */
final class CatalogComparison {

    private CatalogComparison() {}

    static boolean node(NodeIdentity local, Node remote) {
        Node stored = NodeBuilder.from(remote)
                .taggedAddresses(orEmpty(remote.taggedAddresses()))
                .meta(orEmpty(remote.meta()))
                .build();
        Node wanted = new NodeBuilder()
                .id(local.id())
                .node(local.name())
                .address(local.address())
                .datacenter(local.datacenter())
                .partition(remote.partition())
                .taggedAddresses(orEmpty(local.taggedAddresses()))
                .meta(orEmpty(local.meta()))
                .build();
        return CatalogEquality.same(wanted, stored);
    }

    @SuppressWarnings("ReferenceEquality") // fast path: a pushed entry is cached as the same instance
    static boolean service(NodeService local, NodeService remote) {
        return local == remote || CatalogEquality.same(normalized(local), normalized(remote));
    }

    /** Servers add the {@code consul-} addresses (semantics.md 4.7 and 6.4), and Consul's drop the sidecar flag. */
    private static NodeService normalized(NodeService service) {
        Map<String, ServiceAddress> addresses = new TreeMap<>(orEmpty(service.taggedAddresses()));
        addresses.keySet().removeIf(name -> name.startsWith("consul-"));
        return NodeServiceBuilder.from(service)
                .tags(Lists.orEmpty(service.tags()))
                .meta(orEmpty(service.meta()))
                .taggedAddresses(addresses)
                .connect(new ServiceConnect(service.connect().connectNative(), null, null))
                .locallyRegisteredAsSidecar(false)
                .peerName("")
                .build();
    }

    /** Compares checks, ignoring their output. */
    static boolean checkExceptOutput(HealthCheck local, HealthCheck remote) {
        return ownFieldsExceptOutput(local, remote)
                && local.serviceName().equals(remote.serviceName())
                && sameTags(local.serviceTags(), remote.serviceTags());
    }

    /** Also ignores the name and tags that the catalog copies from the service. */
    @SuppressWarnings("ReferenceEquality") // see above
    static boolean ownFieldsExceptOutput(HealthCheck local, HealthCheck remote) {
        return local == remote
                || CatalogEquality.same(
                        HealthCheckBuilder.from(local)
                                .output(remote.output())
                                .serviceName(remote.serviceName())
                                .serviceTags(remote.serviceTags())
                                .build(),
                        remote);
    }

    /** Returns whether writing a check would change its status, but not its definition. */
    static boolean differInStatusOnly(HealthCheck local, @Nullable HealthCheck remote) {
        return remote != null
                && !local.status().equals(remote.status())
                && local.serviceName().equals(remote.serviceName())
                && ownFieldsExceptOutput(
                        HealthCheckBuilder.from(local).status(remote.status()).build(), remote);
    }

    static boolean sameTags(@Nullable List<String> one, @Nullable List<String> other) {
        return Lists.orEmpty(one).equals(Lists.orEmpty(other));
    }

    private static <V> Map<String, V> orEmpty(@Nullable Map<String, V> map) {
        return map == null ? Map.of() : map;
    }
}
