package dev.praetor.interop.operations;

import java.util.List;

/**
 * A service definition with one check.
 *
 * @param sidecar {@code none}, {@code plain}, or {@code exposing} for one that exposes the service's HTTP checks
 * @param token {@code service} for the instance's own narrow token, or {@code none}
 * @param status the initial status of the check
 */
record Service(
        String id,
        String name,
        List<String> tags,
        int port,
        String sidecar,
        String token,
        String status,
        boolean fromFile) {

    /** Every node uses the same few IDs, so that steps often meet the results of earlier steps. */
    static final List<String> IDS = List.of("a", "b", "c", "d");

    static final List<String> NAMES = List.of("web", "shop", "db");
    static final String SIDECAR = "-sidecar-proxy";

    static Service of(Step step) {
        return new Service(
                step.id(),
                step.get("name"),
                step.get("tags").isEmpty()
                        ? List.of()
                        : List.of(step.get("tags").split(",", -1)),
                Integer.parseInt(step.get("port")),
                step.get("sidecar"),
                step.get("token"),
                step.get("status"),
                step.kind() == Kind.WRITE_SERVICE_FILE);
    }

    /** Returns the names that an instance's token may register. */
    static List<String> namesOf(String id) {
        return id.equals("a") || id.equals("b") ? List.of("web", "shop") : List.of("db");
    }

    boolean hasSidecar() {
        return !sidecar.equals("none");
    }

    Check check() {
        return new Check(
                "service:" + id, id, id.equals("a") || id.equals("c") ? "http" : "ttl", token, status, fromFile);
    }
}
