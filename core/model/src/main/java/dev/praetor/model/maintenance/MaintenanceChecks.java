package dev.praetor.model.maintenance;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;

/** Builds the checks that represent maintenance mode (semantics.md 5.11). Pure. */
public final class MaintenanceChecks {

    private static final String DEFAULT_NOTES = "Maintenance mode is enabled for this ";

    private MaintenanceChecks() {}

    /** Returns the reason in a maintenance check's notes, or an empty string if the operator gave none. */
    public static String reasonIn(String notes) {
        return notes.startsWith(DEFAULT_NOTES) ? "" : notes.strip();
    }

    public static HealthCheck ofNode(String node, String reason) {
        return base(node, reason, "node")
                .checkId(HealthCheck.NODE_MAINTENANCE)
                .name("Node Maintenance Mode")
                .build();
    }

    public static HealthCheck ofService(String node, NodeService service, String reason) {
        return base(node, reason, "service")
                .checkId(HealthCheck.SERVICE_MAINTENANCE + service.id())
                .name("Service Maintenance Mode")
                .serviceId(service.id())
                .serviceName(service.service())
                .serviceTags(service.tags())
                .build();
    }

    private static HealthCheckBuilder base(String node, String reason, String subject) {
        String defaultReason = DEFAULT_NOTES + subject + ", but no reason was provided. This is a default message.";
        return new HealthCheckBuilder()
                .node(node)
                .notes(reason.isEmpty() ? defaultReason : reason)
                .status(HealthCheck.CRITICAL)
                .type(HealthCheck.MAINTENANCE);
    }
}
