package dev.praetor.agent.local;

import dev.praetor.model.wire.GoStruct;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ports that the agent has chosen. They depend on the order of past registrations, so a start cannot derive them.
 *
 * @param sidecars the ports of sidecars, by service ID
 * @param checks the ports of exposed checks, by check ID
 */
@GoStruct("assignedPorts")
public record AssignedPorts(
        @Nullable Map<String, Integer> sidecars, @Nullable Map<String, Integer> checks) {

    public static final AssignedPorts NONE = new AssignedPorts(Map.of(), Map.of());

    /** Returns a sidecar's port, or 0. */
    int ofSidecar(String serviceId) {
        return sidecars == null ? 0 : sidecars.getOrDefault(serviceId, 0);
    }

    /** Returns an exposed check's port, or 0. */
    int ofCheck(String checkId) {
        return checks == null ? 0 : checks.getOrDefault(checkId, 0);
    }
}
