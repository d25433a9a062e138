package dev.praetor.model.verdict;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The health of one service.
 *
 * @param peer the peer that the service is imported from, or empty
 * @param failures the instances that are not passing, worst first
 */
public record ServiceHealth(String name, String peer, HealthState state, int passing, List<Failure> failures) {

    static final Comparator<ServiceHealth> WORST_FIRST = Comparator.comparing(ServiceHealth::state)
            .thenComparingDouble(service -> (double) service.passing() / service.instances())
            .thenComparing(ServiceHealth::name);

    static ServiceHealth of(String name, String peer, int instances, List<Failure> notPassing) {
        int passing = Math.max(0, instances - notPassing.size());
        boolean serves = passing > 0 || notPassing.stream().anyMatch(failure -> failure.state() == HealthState.WARNING);
        List<Failure> failures = notPassing.stream()
                .filter(failure -> !serves || failure.state() != HealthState.OTHER_ROLE)
                .sorted(Failure.WORST_FIRST)
                .toList();
        if (!serves) {
            return new ServiceHealth(name, peer, HealthState.DOWN, passing, failures);
        }
        HealthState worst =
                failures.isEmpty() ? HealthState.PASSING : failures.getFirst().state();
        return new ServiceHealth(
                name, peer, worst == HealthState.CRITICAL ? HealthState.DEGRADED : worst, passing, failures);
    }

    /** Returns whether the service is down only because of a suspicion, as during a restart of its last instance. */
    boolean isSuspect() {
        return state == HealthState.DOWN
                && failures.stream().anyMatch(failure -> failure.cause().isSuspicion());
    }

    /** Returns the first failure for each distinct reason, worst first. The other role is a cause only on its own. */
    public List<Failure> causes() {
        Map<List<String>, Failure> causes = new LinkedHashMap<>();
        boolean onlyOtherRole = failures.stream().allMatch(failure -> failure.state() == HealthState.OTHER_ROLE);
        for (Failure failure : failures) {
            if (onlyOtherRole || failure.state() != HealthState.OTHER_ROLE) {
                causes.putIfAbsent(failure.cause().essence(), failure);
            }
        }
        return List.copyOf(causes.values());
    }

    public int instances() {
        return passing + failures.size();
    }
}
