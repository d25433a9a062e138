package dev.praetor.model.verdict;

import java.util.Locale;

/** The health of a check, an instance, a node or a service, most urgent first. */
public enum HealthState {
    /** A service without a passing or warning instance. */
    DOWN,
    /** A service with critical instances, and others that serve. */
    DEGRADED,
    CRITICAL,
    WARNING,
    MAINTENANCE,
    /** A working database that is not in its check's role. That is no failure while another instance serves. */
    OTHER_ROLE,
    PASSING;

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
