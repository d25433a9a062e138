package dev.praetor.model.catalog;

/**
 * Builds the check that marks another check as suspect. It is critical and exists only while the suspicion lasts, so every
 * client of Consul keeps traffic away, while sessions and thresholds still see the marked check's own status. Pure.
 */
public final class Suspicions {

    public static final String TYPE = "suspicion";

    /** Starts the IDs of the marks that the leader writes on uncertain evidence. An agent's own marks are certain. */
    private static final String SILENT = HealthCheck.SUSPICION + "_silent:";

    private Suspicions() {}

    public static String idFor(String checkId) {
        return HealthCheck.SUSPICION + checkId;
    }

    /** Returns the ID of the check that a suspicion marks. Any other ID is returned as it is. */
    public static String markedBy(String checkId) {
        if (isUncertain(checkId)) {
            return checkId.substring(SILENT.length(), checkId.lastIndexOf('@'));
        }
        return checkId.startsWith(HealthCheck.SUSPICION) ? checkId.substring(HealthCheck.SUSPICION.length()) : checkId;
    }

    /** Returns whether a check is one of the leader's marks. */
    public static boolean isUncertain(String checkId) {
        return checkId.startsWith(SILENT) && checkId.indexOf('@') >= 0;
    }

    /** Returns the leader's mark on one instance. The marked check may belong to its node, or to the service behind a proxy. */
    public static HealthCheck uncertain(HealthCheck marked, String serviceId, String reason) {
        return HealthCheckBuilder.from(of(marked, reason))
                .checkId(SILENT + marked.checkId() + "@"
                        + serviceId.replace("%", "%25").replace("@", "%40"))
                .serviceId(serviceId)
                .build();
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
