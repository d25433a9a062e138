package dev.praetor.model.catalog;

/** Builds the check with which the servers keep a database out of discovery although its own check passes. Pure. */
public final class Exclusions {

    public static final String PREFIX = "_excluded:";
    public static final String TYPE = "exclusion";

    private Exclusions() {}

    public static boolean isId(String checkId) {
        return checkId.startsWith(PREFIX);
    }

    public static HealthCheck of(String node, String serviceId, String checkId, String reason) {
        return new HealthCheckBuilder()
                .node(node)
                .checkId(checkId)
                .name("Excluded Database")
                .status(HealthCheck.CRITICAL)
                .output(reason)
                .serviceId(serviceId)
                .type(TYPE)
                .build();
    }
}
