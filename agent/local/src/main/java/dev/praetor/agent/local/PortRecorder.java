package dev.praetor.agent.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.model.catalog.NodeService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Saves the {@link AssignedPorts} whenever they change, so that they also survive a crash. Thread-safe.
 */
public final class PortRecorder implements LocalState.Listener {

    private final LocalState state;
    private final DefinitionStore store;
    private final PortRange sidecarPorts;

    @GuardedBy("this")
    private final Map<String, Integer> sidecars = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, Integer> checks = new HashMap<>();

    /** @param state must be empty */
    public PortRecorder(LocalState state, DefinitionStore store, PortRange sidecarPorts) {
        this.state = state;
        this.store = store;
        this.sidecarPorts = sidecarPorts;
    }

    @Override
    public synchronized void changed(LocalChange change) {
        LocalSnapshot snapshot = state.snapshot();
        boolean outdated = false;
        for (String id : change.services()) {
            LocalService local = snapshot.service(id);
            outdated |= record(
                    sidecars,
                    id,
                    local != null && isAssigned(local.service())
                            ? local.service().port()
                            : 0);
        }
        for (String id : change.checks()) {
            LocalCheck local = snapshot.check(id);
            outdated |= record(checks, id, local == null ? 0 : local.check().exposedPort());
        }
        if (outdated) {
            AssignedPorts ports = new AssignedPorts(Map.copyOf(sidecars), Map.copyOf(checks));
            store.write(List.of(new StoreChange.PutPorts(ports))).whenDone(_ -> {});
        }
    }

    /** Ports outside the range were not chosen by the agent, so the ranges bound the size of the file. */
    private boolean isAssigned(NodeService service) {
        return service.locallyRegisteredAsSidecar() && sidecarPorts.contains(service.port());
    }

    /** Sets a port, or removes it if it is 0. Returns whether that is a change. */
    private static boolean record(Map<String, Integer> ports, String id, int port) {
        Integer before = port == 0 ? ports.remove(id) : ports.put(id, port);
        return Objects.requireNonNullElse(before, 0) != port;
    }
}
