package dev.praetor.server.endpoint.health;

import dev.praetor.model.catalog.HealthCheck;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects instances by the status of their checks (semantics.md 4.14). Encoded as a number. */
public enum HealthFilter {
    /** Every instance (0). */
    ALL,
    /** Instances without a critical check (1). */
    NOT_CRITICAL,
    /** Instances whose checks are all passing (2). */
    PASSING;

    /** Decodes the wire value. Unknown values disable filtering. */
    static HealthFilter of(int number) {
        return switch (number) {
            case 1 -> NOT_CRITICAL;
            case 2 -> PASSING;
            default -> ALL;
        };
    }

    boolean matches(@Nullable List<HealthCheck> checks) {
        if (checks == null || this == ALL) {
            return true;
        }
        for (HealthCheck check : checks) {
            boolean excluded = this == PASSING ? !check.isPassing() : check.isCritical();
            if (excluded) {
                return false;
            }
        }
        return true;
    }
}
