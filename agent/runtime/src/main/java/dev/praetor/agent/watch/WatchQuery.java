package dev.praetor.agent.watch;

import dev.praetor.model.catalog.HealthCheck;
import java.util.List;
import java.util.Set;

/**
 * The query that a watch repeats.
 *
 * @param type the watch type, for the log
 * @param path the unescaped API path
 * @param parameters the query parameters, in order
 * @param format the result format
 */
public record WatchQuery(String type, String path, List<Parameter> parameters, WatchFormat format) {

    private static final Set<String> KNOWN_STATES =
            Set.of("any", HealthCheck.PASSING, HealthCheck.WARNING, HealthCheck.CRITICAL);

    /** A query parameter, which is sent even if its value is empty. */
    public record Parameter(String name, String value) {}

    /** Whether the query blocks on a content hash instead of an index. */
    public boolean waitsForHash() {
        return format == WatchFormat.AGENT_SERVICE;
    }

    /**
     * Returns the error for an unknown health state, which Consul's client reports on every attempt, or an empty
     * string.
     */
    String rejection() {
        String states = "/v1/health/state/";
        if (!path.startsWith(states)) {
            return "";
        }
        String state = path.substring(states.length());
        return KNOWN_STATES.contains(state) ? "" : "Unsupported state: " + state;
    }

    /** Returns whether a 404 response means an empty result. */
    public boolean mayBeMissing() {
        return format == WatchFormat.KEY || format == WatchFormat.KEYS;
    }
}
