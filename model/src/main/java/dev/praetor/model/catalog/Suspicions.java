package dev.praetor.model.catalog;

/**
 * Builds the check that marks another check as suspect. It is critical and exists only while the suspicion lasts, so every
 * client of Consul keeps traffic away, while sessions and thresholds still see the marked check's own status. Pure.
 */
public final class Suspicions {

    public static final String TYPE = "suspicion";

    private Suspicions() {}

    public static String idFor(String checkId) {
        return HealthCheck.SUSPICION + checkId;
    }

    /** Returns the ID of the check that a suspicion marks. Any other ID is returned as it is. */
    public static String markedBy(String checkId) {
        return checkId.startsWith(HealthCheck.SUSPICION) ? checkId.substring(HealthCheck.SUSPICION.length()) : checkId;
    }

    public static HealthCheck of(HealthCheck marked, String reason) {
        return new HealthCheckBuilder()
                .node(marked.node())
                .checkId(idFor(marked.checkId()))
                .name("Suspect")
                .status(HealthCheck.CRITICAL)
                .output(reason)
                .serviceId(marked.serviceId())
                .serviceName(marked.serviceName())
                .serviceTags(marked.serviceTags())
                .type(TYPE)
                .build();
    }
}
