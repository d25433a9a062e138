package dev.praetor.agent.check;

import dev.praetor.check.CheckResult;
import dev.praetor.model.catalog.HealthCheck;
import java.util.List;

/** Computes the status of an alias check (semantics.md 5.5). Pure. */
final class AliasRule {

    private AliasRule() {}

    /** Computes the result from the aliased checks: those of the node, and of the service if there is one. */
    static CheckResult evaluate(List<HealthCheck> checks) {
        HealthCheck warning = null;
        for (HealthCheck check : checks) {
            if (check.isCritical()) {
                return CheckResult.critical(failing(check));
            }
            if (check.status().equals(HealthCheck.WARNING)) {
                warning = check;
            }
        }
        if (warning != null) {
            return CheckResult.warning(failing(warning));
        }
        return CheckResult.passing(checks.isEmpty() ? "No checks found." : "All checks passing.");
    }

    static CheckResult missing(String serviceId, String node) {
        return CheckResult.critical("Service " + serviceId + " could not be found on node " + node);
    }

    private static String failing(HealthCheck check) {
        return "Aliased check \"" + check.name() + "\" failing: " + check.output();
    }
}
