package dev.praetor.agent.sync;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares local services and checks with catalog entries. Ignores indexes and treats a missing list as empty. Pure.
 */
final class CatalogComparison {

    private CatalogComparison() {}

    /**
     * Ignores locality, as the catalog does. Otherwise a service that differs only in locality would be pushed forever.
     */
    @SuppressWarnings("ReferenceEquality") // fast path: a pushed entry is cached as the same instance
    static boolean service(NodeService local, NodeService remote) {
        return local == remote
                || (local.id().equals(remote.id())
                        && local.service().equals(remote.service())
                        && local.kind().equals(remote.kind())
                        && sameTags(local.tags(), remote.tags())
                        && local.enableTagOverride() == remote.enableTagOverride()
                        && local.address().equals(remote.address())
                        && local.port() == remote.port()
                        && Objects.equals(local.ports(), remote.ports())
                        && local.socketPath().equals(remote.socketPath())
                        && sameMaps(withoutVirtual(local.taggedAddresses()), withoutVirtual(remote.taggedAddresses()))
                        && sameMaps(local.meta(), remote.meta())
                        && Objects.equals(local.weights(), remote.weights())
                        && local.proxy().equals(remote.proxy())
                        && local.connect().connectNative() == remote.connect().connectNative());
    }

    /** The addresses without those that servers add (semantics.md 4.7 and 6.4). */
    private static @Nullable Map<String, ServiceAddress> withoutVirtual(@Nullable Map<String, ServiceAddress> all) {
        if (all == null || all.keySet().stream().noneMatch(name -> name.startsWith("consul-"))) {
            return all;
        }
        Map<String, ServiceAddress> filtered = new TreeMap<>(all);
        filtered.keySet().removeIf(name -> name.startsWith("consul-"));
        return filtered;
    }

    /** Compares checks, ignoring their output. */
    static boolean checkExceptOutput(HealthCheck local, HealthCheck remote) {
        return ownFieldsExceptOutput(local, remote) && sameServiceFields(local, remote);
    }

    /** Also ignores the name and tags that the catalog copies from the service. */
    @SuppressWarnings("ReferenceEquality") // see above
    static boolean ownFieldsExceptOutput(HealthCheck local, HealthCheck remote) {
        if (local == remote) {
            return true;
        }
        return local.name().equals(remote.name())
                && local.status().equals(remote.status())
                && local.notes().equals(remote.notes())
                && local.serviceId().equals(remote.serviceId())
                && local.type().equals(remote.type())
                && local.interval().equals(remote.interval())
                && local.timeout().equals(remote.timeout())
                && local.exposedPort() == remote.exposedPort()
                && local.definition().equals(remote.definition());
    }

    private static boolean sameServiceFields(HealthCheck local, HealthCheck remote) {
        return local.serviceName().equals(remote.serviceName()) && sameTags(local.serviceTags(), remote.serviceTags());
    }

    static boolean sameTags(@Nullable List<String> one, @Nullable List<String> other) {
        return (one == null ? List.of() : one).equals(other == null ? List.of() : other);
    }

    static boolean sameMaps(@Nullable Map<String, ?> one, @Nullable Map<String, ?> other) {
        return (one == null ? Collections.emptyMap() : one).equals(other == null ? Collections.emptyMap() : other);
    }
}
