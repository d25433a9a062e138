package dev.praetor.client;

import java.util.List;

/**
 * A service instance with its node and health checks. It may be unhealthy.
 *
 * {@snippet lang = java :
 * for (InstanceHealth each : client.services().health("orders")) {
 *     System.out.println(each.instance().id() + " on " + each.node().name() + " is " + each.status());
 * }
 * }
 *
 * @param instance the instance
 * @param node the node that the instance is registered on
 * @param checks the checks of the instance and of its node
 */
public record InstanceHealth(Instance instance, Node node, List<CheckResult> checks) {
    /** Creates a result with an immutable copy of the checks. */
    public InstanceHealth {
        checks = List.copyOf(checks);
    }

    /**
     * Returns the status of the instance.
     *
     * @return the worst status of its checks
     */
    public Health status() {
        return Health.of(checks);
    }
}
