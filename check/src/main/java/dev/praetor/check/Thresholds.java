package dev.praetor.check;

import dev.praetor.model.catalog.HealthCheck;
import org.jspecify.annotations.Nullable;

/**
 * Applies the success and failure thresholds: the status changes only after the configured number of consecutive
 * results (semantics.md 5.7). The counters start at their thresholds, so the first result always takes effect. Owned by
 * a single check; does no I/O.
 */
final class Thresholds {

    private final int successBeforePassing;
    private final int failuresBeforeWarning;
    private final int failuresBeforeCritical;
    private int successes;
    private int failures;

    /** The status that was last returned or resumed. Empty for a new check. */
    private String current = "";

    Thresholds(Probe probe) {
        this(probe.successBeforePassing(), probe.failuresBeforeWarning(), probe.failuresBeforeCritical());
    }

    /**
     * @param failuresBeforeWarning zero means the same as {@code failuresBeforeCritical}
     */
    Thresholds(int successBeforePassing, int failuresBeforeWarning, int failuresBeforeCritical) {
        this.successBeforePassing = successBeforePassing;
        this.failuresBeforeWarning = failuresBeforeWarning == 0 ? failuresBeforeCritical : failuresBeforeWarning;
        this.failuresBeforeCritical = failuresBeforeCritical;
        this.successes = successBeforePassing;
        this.failures = failuresBeforeCritical;
    }

    /** Returns thresholds that must be reached in full to leave a status. An empty status means a new check. */
    static Thresholds resuming(Probe probe, String status) {
        Thresholds thresholds = new Thresholds(probe);
        if (!status.isEmpty()) {
            thresholds.current = status;
            thresholds.successes = status.equals(HealthCheck.PASSING) ? thresholds.successes : 0;
            thresholds.failures = status.equals(HealthCheck.CRITICAL) ? thresholds.failures : 0;
        }
        return thresholds;
    }

    /** Records a regular result and returns the new status, or {@code null} to keep the current status. */
    @Nullable
    String update(String status) {
        if (status.equals(HealthCheck.CRITICAL)) {
            successes = 0;
            failures = Math.min(failures, Integer.MAX_VALUE - 1) + 1;
            return show(afterFailures(failures));
        }
        failures = 0;
        successes = Math.min(successes, Integer.MAX_VALUE - 1) + 1;
        return show(successes >= successBeforePassing ? status : null);
    }

    /**
     * Like {@link #update}, for an early probe. Its result counts toward no threshold, so it takes effect only if one result
     * is enough, or if the regular results have already reached the threshold. A new check's first success always does.
     *
     * <p>An early failure that takes effect restarts the count of successes, so that recovery takes as many as configured.
     * An early success does not restart the count of failures. Otherwise a program in a crash loop, which succeeds briefly
     * after each start, would never reach its threshold.
     */
    @Nullable
    String updateEarly(String status) {
        if (!status.equals(HealthCheck.CRITICAL)) {
            return current.isEmpty()
                    ? update(status)
                    : show(Math.max(1, successes) >= successBeforePassing ? status : null);
        }
        String next = afterFailures(current.isEmpty() ? 1 : Math.max(1, failures));
        if (next == null || (next.equals(HealthCheck.WARNING) && !current.equals(HealthCheck.PASSING))) {
            return null;
        }
        successes = 0;
        return show(next);
    }

    private @Nullable String afterFailures(int count) {
        if (count >= failuresBeforeCritical) {
            return HealthCheck.CRITICAL;
        }
        return count >= failuresBeforeWarning ? HealthCheck.WARNING : null;
    }

    private @Nullable String show(@Nullable String status) {
        if (status != null) {
            current = status;
        }
        return status;
    }
}
