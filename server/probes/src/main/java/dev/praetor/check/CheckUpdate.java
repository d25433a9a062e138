package dev.praetor.check;

import org.jspecify.annotations.Nullable;

/**
 * The effect of a result on a check.
 *
 * @param shown the check's new status and output, or null to keep both
 * @param early whether the result came from an early probe, which neither starts nor resets the deregistration timeout
 * @param suspicion why the check is suspect from now on, or null if it is not
 */
public record CheckUpdate(
        @Nullable CheckResult shown,
        boolean early,
        @Nullable String suspicion) {

    /** Returns the update for a result that decides the status. */
    public static CheckUpdate of(CheckResult result) {
        return new CheckUpdate(result, false, null);
    }
}
