package dev.praetor.interop.operations;

/**
 * A check definition.
 *
 * @param service the instance's ID, or an empty string for a node check
 * @param status the initial status
 */
record Check(String id, String service, String type, String token, String status, boolean fromFile) {

    static final String PASSING = "passing";
    static final String WARNING = "warning";
    static final String CRITICAL = "critical";

    static Check of(Step step) {
        return new Check(
                step.id(),
                step.get("service"),
                step.get("type"),
                step.get("token"),
                step.get("status"),
                step.kind() == Kind.WRITE_CHECK_FILE);
    }

    static Check maintenance(String service) {
        String id = service.isEmpty() ? "_node_maintenance" : "_service_maintenance:" + service;
        return new Check(id, service, "maintenance", "none", CRITICAL, false);
    }

    boolean isProbe() {
        return type.equals("http");
    }

    boolean isMaintenance() {
        return type.equals("maintenance");
    }

    /** Returns whether the check was defined on its own, rather than in a service's definition. */
    boolean isSeparate() {
        return !isMaintenance() && !id.startsWith("service:");
    }
}
