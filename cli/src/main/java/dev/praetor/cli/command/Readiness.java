package dev.praetor.cli.command;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.terminal.EscapingStream;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.OtherRole;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.model.report.InstanceChecks;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides from successive reads of a node's checks whether a drain may end. Pure, but not thread-safe.
 *
 * <p>After a quick restart, a passing check may still show a probe of the old program, and the catalog does not say when
 * that ran. So a success counts only if it followed a failure or a suspicion that was seen here, or has lasted for as
 * long as a probe can take to report.
 */
final class Readiness {

    private static final Duration SYNC_TIME = Duration.ofSeconds(1);

    private final String serviceId;
    private final Set<String> seenFailing = new HashSet<>();

    /** @param serviceId empty for the whole node */
    Readiness(String serviceId) {
        this.serviceId = serviceId;
    }

    /**
     * Returns why the target is not ready, or null if it is.
     *
     * @param elapsed the time since the first read
     */
    @Nullable
    String obstacle(List<HealthCheck> ofNode, Duration elapsed) {
        List<HealthCheck> checks = relevant(ofNode);
        List<HealthCheck> failing =
                checks.stream().filter(check -> !check.isPassing()).toList();
        failing.forEach(check -> seenFailing.add(Suspicions.markedBy(check.checkId())));
        if (!failing.isEmpty()) {
            HealthCheck check = failing.getFirst();
            return EscapingStream.oneLine("check " + GoQuote.quote(check.checkId()) + " is " + check.status()
                    + (check.output().isBlank() ? "" : ": " + check.output().strip()));
        }
        for (HealthCheck check : checks) {
            Duration delay = probeDelay(check);
            boolean testsTarget = serviceId.isEmpty() || !check.serviceId().isEmpty();
            if (testsTarget && !seenFailing.contains(check.checkId()) && elapsed.compareTo(delay) < 0) {
                return "check " + GoQuote.quote(check.checkId()) + " passes, but its result may be older than this"
                        + " command. Use a -wait above " + GoDuration.format(delay);
            }
        }
        return null;
    }

    /**
     * Omits the drain that is to end, and alias checks while they may only mirror it. A whole node does not wait for
     * instances that stay drained, or for a database in its other role.
     */
    private List<HealthCheck> relevant(List<HealthCheck> checks) {
        Set<String> drained = checks.stream()
                .filter(HealthCheck::isMaintenance)
                .map(HealthCheck::serviceId)
                .collect(Collectors.toSet());
        return checks.stream()
                .filter(check -> !(check.isMaintenance() && check.serviceId().equalsIgnoreCase(serviceId)))
                .filter(check -> serviceId.isEmpty()
                        ? (check.serviceId().isEmpty() || !drained.contains(check.serviceId()))
                                && !(check.type().equals("alias") && drained.contains(""))
                                && !OtherRole.isReportedBy(check.output())
                        : check.serviceId().isEmpty() || check.serviceId().equalsIgnoreCase(serviceId))
                .toList();
    }

    /** Returns zero for a check without an interval, such as a TTL check. The catalog omits a default timeout. */
    private static Duration probeDelay(HealthCheck check) {
        if (check.interval().isEmpty() && check.definition().interval().isZero()) {
            return Duration.ZERO;
        }
        boolean hasTimeout =
                !check.timeout().isEmpty() || check.definition().timeout().isPositive();
        Duration defaultTimeout = Duration.ofSeconds(Set.of("script", "docker").contains(check.type()) ? 30 : 10);
        return InstanceChecks.of(List.of(check), null)
                .delay()
                .plus(SYNC_TIME)
                .plus(hasTimeout ? Duration.ZERO : defaultTimeout);
    }
}
