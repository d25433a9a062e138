package dev.praetor.mesh.source;

import dev.praetor.mesh.graph.Watch;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the registrations of proxies, regardless of permissions. Thread-safe. */
@FunctionalInterface
public interface Registrations {

    /**
     * Reports a proxy's current registration and every change. Calls to the listener come from any thread, one at a
     * time, and may repeat a value.
     *
     * @param listener receives an empty value while the proxy is not registered; must not block
     */
    Watch watch(String node, String proxyId, Consumer<Optional<Registration>> listener);
}
