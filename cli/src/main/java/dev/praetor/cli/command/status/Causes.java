package dev.praetor.cli.command.status;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.model.maintenance.MaintenanceChecks;
import dev.praetor.model.verdict.FailingCheck;
import dev.praetor.model.verdict.HealthState;

/** Says why a check is not passing. Pure. */
final class Causes {
    private Causes() {}

    /** Quotes at most {@code maxLength} characters of the check's output or notes. */
    static String of(FailingCheck check, int maxLength) {
        if (check.state() == HealthState.MAINTENANCE) {
            String reason = MaintenanceChecks.reasonIn(check.notes());
            return "In maintenance mode" + (reason.isEmpty() ? "" : ": " + ReportText.shorten(reason, maxLength));
        }
        if (check.id().equals(HealthCheck.SERF_HEALTH)) {
            return "The agent is unreachable";
        }
        String output = check.output().strip();
        if (check.isSuspicion()) {
            return "Suspect" + (output.isEmpty() ? "" : ": " + ReportText.shorten(output, maxLength)) + " (check "
                    + Suspicions.markedBy(check.id()) + ")";
        }
        return (output.isEmpty() ? "No output" : ReportText.shorten(output, maxLength)) + " (check " + check.id() + ")";
    }
}
