package dev.praetor.model.catalog;

/** Builds the check with which the servers keep a database out of discovery although its own check passes. Pure. */
public final class Exclusions {

    public static final String PREFIX = "_excluded:";
    public static final String TYPE = "exclusion";

    private Exclusions() {}

    public static boolean isId(String checkId) {
        return checkId.startsWith(PREFIX);
    }

    /** Returns the ID of the check behind an exclusion. A sidecar's exclusion has the sidecar's ID as a suffix. */
    public static String markedBy(HealthCheck exclusion) {
        String id = exclusion.checkId().substring(PREFIX.length());
        String suffix = "@" + exclusion.serviceId();
        return id.endsWith(suffix) ? id.substring(0, id.length() - suffix.length()) : id;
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
