package dev.praetor.model.catalog;

/**
 * The check that keeps an instance or node out of discovery while the catalog cannot store the real reason, such as a
 * failing check or a new port. It exists only in the catalog.
 */
public final class StandIn {

    public static final String PREFIX = "_unsynced:";

    private StandIn() {}

    /** Returns the ID for an instance, or for the node if the service ID is empty. */
    public static String idOf(String serviceId) {
        return PREFIX + serviceId;
    }

    public static boolean isId(String checkId) {
        return checkId.startsWith(PREFIX);
    }

    public static boolean is(HealthCheck check) {
        return check.checkId().equals(idOf(check.serviceId()));
    }

    public static HealthCheck of(String node, String serviceId, String status, String reason) {
        return new HealthCheckBuilder()
                .node(node)
                .checkId(idOf(serviceId))
                .name("Rejected Registration")
                .status(status)
                .output(reason + " Run praetor doctor on the node for the reason.")
                .serviceId(serviceId)
                .type("unsynced")
                .build();
    }
}
