package dev.praetor.model.verdict;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.OtherRole;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A health check. Those of a service summary have only an ID and a state.
 *
 * @param serviceId empty for a node's check
 * @param createIndex identifies the check's record in history; 0 if unknown
 */
public record FailingCheck(
        String node,
        String id,
        String serviceId,
        String service,
        String type,
        HealthState state,
        String output,
        String notes,
        long createIndex) {

    /**
     * Maintenance explains every other failure, and an unreachable agent runs no checks. A suspicion is the cause only if
     * nothing else keeps traffic away.
     */
    static final Comparator<FailingCheck> BEST_CAUSE_FIRST = Comparator.comparingInt(check -> switch (check.state()) {
        case MAINTENANCE -> 0;
        case CRITICAL -> check.id().equals(HealthCheck.SERF_HEALTH) ? 1 : check.isSuspicion() ? 4 : 2;
        case OTHER_ROLE -> 3;
        default -> 5;
    });

    private static final int COMPARED_OUTPUT = 1_000;
    private static final int COMPARED_WORDS = 20;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\d_.:/-]+");
    private static final Pattern VARIABLE = Pattern.compile("\\d|://");

    /** Returns the checks that are not passing. */
    public static List<FailingCheck> failing(@Nullable List<HealthCheck> checks) {
        return checks == null
                ? List.of()
                : checks.stream()
                        .filter(check -> !check.isPassing())
                        .map(check -> new FailingCheck(
                                check.node(),
                                check.checkId(),
                                check.serviceId(),
                                check.serviceName(),
                                check.type(),
                                stateOf(check.checkId(), check.status(), OtherRole.isReportedBy(check.output())),
                                check.output(),
                                check.notes(),
                                check.raftIndex().createIndex()))
                        .toList();
    }

    public static HealthState stateOf(String id, String status, boolean isInOtherRole) {
        if (status.equals(HealthCheck.PASSING)) {
            return HealthState.PASSING;
        }
        if (status.equals(HealthCheck.MAINTENANCE) || HealthCheck.isMaintenance(id)) {
            return HealthState.MAINTENANCE;
        }
        if (status.equals(HealthCheck.WARNING)) {
            return HealthState.WARNING;
        }
        return isInOtherRole && status.equals(HealthCheck.CRITICAL) ? HealthState.OTHER_ROLE : HealthState.CRITICAL;
    }

    public boolean isSuspicion() {
        return id.startsWith(HealthCheck.SUSPICION);
    }

    /**
     * Returns the same value for checks that fail for the same reason: the state, and the words of the output without
     * numbers, addresses and IDs.
     */
    List<String> essence() {
        Stream<String> words = WORD.matcher(output)
                .region(0, Math.min(output.length(), COMPARED_OUTPUT))
                .results()
                .map(MatchResult::group)
                .filter(VARIABLE.asPredicate().negate())
                .limit(COMPARED_WORDS);
        return Stream.concat(Stream.of(state.text()), words).toList();
    }

    boolean isAlias() {
        return type.equals("alias");
    }

    public String subject() {
        return serviceId.isEmpty() ? "node " + node : service;
    }
}
