package dev.praetor.agent.check;

import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckUpdate;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Suspicions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Computes the status of an alias check (semantics.md 5.5). A suspect check makes its alias suspect, not critical. Pure. */
final class AliasRule {

    private AliasRule() {}

    /** Computes the result from the aliased checks: those of the node, and of the service if there is one. */
    static CheckUpdate evaluate(List<HealthCheck> checks) {
        return new CheckUpdate(result(checks), false, suspicion(checks));
    }

    private static CheckResult result(List<HealthCheck> checks) {
        HealthCheck warning = null;
        for (HealthCheck check : checks) {
            if (check.isCritical() && !check.isSuspicion()) {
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

    /** Skips suspect aliases, because two that mirror each other would stay suspect for good.
     * Also skips the leader's marks, whose limit of half a service would not apply to the alias. */
    private static @Nullable String suspicion(List<HealthCheck> checks) {
        Map<String, String> reasons = checks.stream()
                .filter(row -> row.isSuspicion() && !Suspicions.isUncertain(row.checkId()))
                .collect(Collectors.toMap(
                        row -> Suspicions.markedBy(row.checkId()), HealthCheck::output, (first, _) -> first));
        return checks.stream()
                .filter(check ->
                        reasons.containsKey(check.checkId()) && !check.type().equals("alias"))
                .map(check -> "Aliased check \"" + check.name() + "\" is suspect: " + reasons.get(check.checkId()))
                .findFirst()
                .orElse(null);
    }

    static CheckUpdate missing(String serviceId, String node) {
        return CheckUpdate.of(CheckResult.critical("Service " + serviceId + " could not be found on node " + node));
    }

    private static String failing(HealthCheck check) {
        return "Aliased check \"" + check.name() + "\" failing: " + check.output();
    }
}
