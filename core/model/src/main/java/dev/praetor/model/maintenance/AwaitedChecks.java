package dev.praetor.model.maintenance;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.OtherRole;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Selects the checks of a node that decide whether a drain may end. An empty service ID stands for the whole node. Pure. */
public final class AwaitedChecks {

    private AwaitedChecks() {}

    /**
     * Omits the drain that is to end, and alias checks while they may only mirror it. A whole node does not wait for
     * instances that stay drained, or for a database in its other role.
     */
    public static List<HealthCheck> toPass(List<HealthCheck> ofNode, String serviceId) {
        Set<String> drained = ofNode.stream()
                .filter(HealthCheck::isMaintenance)
                .map(HealthCheck::serviceId)
                .collect(Collectors.toSet());
        return ofNode.stream()
                .filter(check -> !(check.isMaintenance() && check.serviceId().equalsIgnoreCase(serviceId)))
                .filter(check -> serviceId.isEmpty()
                        ? (check.serviceId().isEmpty() || !drained.contains(check.serviceId()))
                                && !(check.type().equals("alias") && drained.contains(""))
                                && !OtherRole.isReportedBy(check.output())
                        : check.serviceId().isEmpty() || check.serviceId().equalsIgnoreCase(serviceId))
                .toList();
    }

    /** Returns the checks that also need a recent success. Restarting an instance does not outdate its node's results. */
    public static List<HealthCheck> toSucceedAgain(List<HealthCheck> ofNode, String serviceId) {
        return toPass(ofNode, serviceId).stream()
                .filter(check -> serviceId.isEmpty() || !check.serviceId().isEmpty())
                .toList();
    }
}
