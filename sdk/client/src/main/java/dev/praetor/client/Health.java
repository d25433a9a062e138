package dev.praetor.client;

import java.util.Comparator;
import java.util.List;

/**
 * The status of a health check, or the worst status of several. The constants are ordered from best to worst.
 *
 * {@snippet lang = java :
 * boolean allPassing = client.services().health("orders").stream()
 *         .allMatch(each -> each.status() == Health.PASSING);
 * }
 */
public enum Health {
    /** Healthy. */
    PASSING,
    /** Degraded. Lookups skip the instance unless {@link Lookup#includeWarning} is set. */
    WARNING,
    /** Unhealthy. */
    CRITICAL,
    /** Taken out of service on purpose. */
    MAINTENANCE;

    /**
     * Returns the worst status of the given checks.
     *
     * @param checks the checks of an instance or node
     * @return the worst status, or {@link #PASSING} if there are no checks
     */
    public static Health of(List<CheckResult> checks) {
        return checks.stream()
                .map(CheckResult::status)
                .max(Comparator.naturalOrder())
                .orElse(PASSING);
    }
}
