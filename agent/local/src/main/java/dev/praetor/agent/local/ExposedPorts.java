package dev.praetor.agent.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.model.catalog.ExposePath;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the exposed ports of checks up to date. A check has a port while a local proxy with {@code Expose.Checks}
 * serves its service. That setting may come from central configuration, so a check keeps its port until the agent has
 * read that, as after a start. Thread-safe; the lock is not held while the state is updated.
 */
public final class ExposedPorts implements LocalState.Listener {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final LocalState state;
    private final PortRange range;

    /** The service IDs whose checks are or may be exposed, by proxy ID. */
    @GuardedBy("this")
    private final Map<String, String> exposedByProxy = new HashMap<>();

    public ExposedPorts(LocalState state, PortRange range) {
        this.state = state;
        this.range = range;
    }

    @Override
    public void changed(LocalChange change) {
        for (String serviceId : affectedServices(change)) {
            state.update(snapshot -> update(snapshot, serviceId));
        }
    }

    private synchronized Set<String> affectedServices(LocalChange change) {
        LocalSnapshot snapshot = state.snapshot();
        LocalSnapshot saved = state.saved();
        Set<String> affected = new TreeSet<>();
        for (String id : change.services()) {
            LocalService proxy = saved.service(id);
            String exposed = proxy == null ? "" : possiblyExposed(proxy);
            String before = exposed.isEmpty() ? exposedByProxy.remove(id) : exposedByProxy.put(id, exposed);
            affected.add(exposed);
            affected.add(before == null ? "" : before);
        }
        affected.remove("");
        for (String id : change.checks()) {
            LocalCheck check = snapshot.check(id);
            if (check != null
                    && (check.check().exposedPort() != 0
                            || exposedByProxy.containsValue(check.check().serviceId()))) {
                affected.add(check.check().serviceId());
            }
        }
        return affected;
    }

    /** Returns the ID of the service whose checks a proxy exposes or may turn out to expose, or an empty string. */
    private static String possiblyExposed(LocalService proxy) {
        return proxy.central().isComplete()
                ? ExposedCheck.exposedService(proxy)
                : proxy.service().proxy().destinationServiceId();
    }

    private static boolean mayBeExposed(LocalSnapshot snapshot, String serviceId) {
        return !serviceId.isEmpty()
                && snapshot.services().values().stream()
                        .anyMatch(proxy -> possiblyExposed(proxy).equals(serviceId));
    }

    private LocalSnapshot update(LocalSnapshot snapshot, String serviceId) {
        // A proxy's registration that may still be undone must not move any port.
        LocalSnapshot saved = state.saved();
        boolean exposed = ExposedCheck.proxyOf(saved, serviceId) != null;
        LocalSnapshot next = snapshot;
        // As in Consul, HTTP checks get their ports before gRPC checks.
        List<LocalCheck> checks = snapshot.checksOf(serviceId).stream()
                .sorted(Comparator.comparing(check -> check.check().type().equals("grpc")))
                .toList();
        for (LocalCheck check : checks) {
            boolean needsPort = exposed && ExposedCheck.path(check) != null;
            boolean hasPort = check.check().exposedPort() != 0;
            if (hasPort && !needsPort && (exposed || !mayBeExposed(saved, serviceId))) {
                next = next.with(check.exposedAt(0));
            } else if (needsPort && !hasPort) {
                next = expose(next, check);
            }
        }
        return next;
    }

    private LocalSnapshot expose(LocalSnapshot snapshot, LocalCheck check) {
        Set<Integer> used = new HashSet<>();
        snapshot.checks().values().forEach(each -> used.add(each.check().exposedPort()));
        for (LocalService local : snapshot.services().values()) {
            used.add(local.service().port());
            List<ExposePath> paths = local.service().proxy().expose().paths();
            if (paths != null) {
                paths.forEach(path -> used.add(path.listenerPort()));
            }
        }
        int port = range.lowestFree(used);
        if (port == 0) {
            LOG.atWarn()
                    .addKeyValue("check", check.id())
                    .log("No port is free between ports.expose_min_port and ports.expose_max_port; the check runs"
                            + " without the proxy");
            return snapshot;
        }
        return snapshot.with(check.exposedAt(port));
    }
}
