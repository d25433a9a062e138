package dev.praetor.model.verdict;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An instance or node that is not passing, and the check that best explains it.
 *
 * @param id the instance's ID; empty for a node
 * @param underlying in maintenance, the check that would otherwise be the cause
 */
public record Failure(
        String node,
        String id,
        FailingCheck cause,
        @Nullable FailingCheck underlying) {

    static final Comparator<Failure> WORST_FIRST =
            Comparator.comparing(Failure::state).thenComparing(Failure::node).thenComparing(Failure::id);

    static Optional<Failure> of(String node, String id, List<FailingCheck> failing) {
        FailingCheck other = failing.stream()
                .filter(check -> check.state() == HealthState.CRITICAL || check.state() == HealthState.WARNING)
                // A sidecar's alias check only mirrors the maintenance mode.
                .filter(check -> !check.isAlias() || check.serviceId().equals(id))
                .min(FailingCheck.BEST_CAUSE_FIRST)
                .orElse(null);
        return failing.stream()
                .min(FailingCheck.BEST_CAUSE_FIRST)
                .map(cause -> new Failure(node, id, cause, cause.state() == HealthState.MAINTENANCE ? other : null));
    }

    /** Returns the cause, and any check that would otherwise be the cause. */
    public Stream<FailingCheck> checks() {
        return underlying == null ? Stream.of(cause) : Stream.of(cause, underlying);
    }

    public HealthState state() {
        return cause.state();
    }
}
