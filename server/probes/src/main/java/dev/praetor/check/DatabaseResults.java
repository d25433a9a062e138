package dev.praetor.check;

import dev.praetor.model.catalog.DatabaseReport;
import java.time.Duration;

/** Interprets the results of a PostgreSQL check that depend on its earlier ones. Pure; owned by a {@link CheckSchedule}. */
final class DatabaseResults {

    /**
     * How long a replica must be behind before it is reported so. Every replica stops streaming when its primary fails,
     * often before the primary's check notices, and by default retries every five seconds.
     */
    static final Duration REPLICA_GRACE = Duration.ofSeconds(10);

    private boolean healthyBefore;
    private boolean behind;
    private long reportFrom;

    /** @param healthyBefore whether the check's predecessor was healthy, although this one may start critical */
    DatabaseResults(boolean healthyBefore) {
        this.healthyBefore = healthyBefore;
    }

    /** @param critical whether the check was critical before this result */
    CheckResult interpret(CheckResult result, boolean critical, long now) {
        String output = result.output();
        healthyBefore &= output.endsWith(PostgresProber.FULL);
        if (!output.startsWith("PostgreSQL ")) {
            return result;
        }
        if (output.endsWith(PostgresProber.FULL)) {
            // The server still serves its sessions, but its role is unknown. A warning would drop it from ?passing.
            return critical && !healthyBefore ? result : CheckResult.passing(output);
        }
        DatabaseReport report = DatabaseReport.in(output);
        if (report == null || !report.isBehind()) {
            behind = false;
            return result;
        }
        if (!behind) {
            behind = true;
            reportFrom = critical ? now : now + REPLICA_GRACE.toNanos();
        }
        // Without the system, the servers keep the check's last facts.
        return now - reportFrom >= 0 ? result : CheckResult.passing(output.replace(", system " + report.system(), ""));
    }
}
