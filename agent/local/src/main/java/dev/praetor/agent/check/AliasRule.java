package dev.praetor.agent.check;

import dev.praetor.check.CheckResult;
import dev.praetor.model.catalog.HealthCheck;
import java.util.List;

/** Computes the status of an alias check (semantics.md 5.5). Pure. */
final class AliasRule {

    private AliasRule() {}

    /**
     * Computes the result from a node's checks.
     *
     * @param aliasId the ID of the alias check, which is ignored
     * @param serviceId the aliased service; empty to consider only node checks
     */
    static CheckResult evaluate(List<HealthCheck> checks, String aliasId, String serviceId) {
        HealthCheck warning = null;
        boolean found = false;
        for (HealthCheck check : checks) {
            boolean applies = check.serviceId().isEmpty() || check.serviceId().equals(serviceId);
            if (!applies || check.checkId().equals(aliasId)) {
                continue;
            }
            found = true;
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
        return CheckResult.passing(found ? "All checks passing." : "No checks found.");
    }

    static CheckResult missing(String serviceId, String node) {
        return CheckResult.critical("Service " + serviceId + " could not be found on node " + node);
    }

    private static String failing(HealthCheck check) {
        return "Aliased check \"" + check.name() + "\" failing: " + check.output();
    }
}
