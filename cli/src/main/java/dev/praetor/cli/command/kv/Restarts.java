package dev.praetor.cli.command.kv;

import dev.praetor.model.report.InstanceReport;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the instances whose checks may be failing only because they restart to load a change. Even a quick restart makes
 * an instance suspect, because the program's port loses its listener. A suspect instance is not healthy, but has not failed.
 *
 * <p>Such a failure begins before the instance's report. It may reach the catalog just after the report, because a command
 * like {@code systemctl restart} returns before the program listens again. A suspicion may begin at any time.
 * Either must end once the checks have had time to run again. An instance that has recovered and reported has no further excuse, so a crash loop fails at its second crash.
 *
 * <p>An instance may also be <em>away</em> for a while: drained, or without a report because its follower restarts or a snapshot
 * was restored. Nobody has watched its checks meanwhile. If it returns critical, it has one observation to recover.
 *
 * <p>Pure; not thread-safe.
 */
final class Restarts {

    /**
     * The longest restart without canaries. Nothing has tried such a change, so every instance may be down until the rollback.
     */
    private static final Duration UNTRIED_RESTART = Duration.ofSeconds(5);

    private final RolloutLimits limits;
    private final Map<Follower.Id, Duration> reportedAt = new HashMap<>();
    private final Map<Follower.Id, Duration> firstFailedAt = new HashMap<>();
    private final Set<Follower.Id> restarted = new HashSet<>();
    private final Set<Follower.Id> away = new HashSet<>();
    private final Map<Follower.Id, Duration> returnedAt = new HashMap<>();
    private final Map<Follower.Id, Duration> deadlines = new HashMap<>();

    Restarts(RolloutLimits limits) {
        this.limits = limits;
    }

    /**
     * @param current the instances that are not away
     * @param known the instances that have been healthy
     */
    void update(
            Collection<Follower> current,
            Set<Follower.Id> known,
            Blame blame,
            Predicate<InstanceReport> hasSeen,
            Duration now) {
        deadlines.clear();
        for (Follower follower : current) {
            Follower.Id id = follower.id();
            if (follower.reports().stream().allMatch(hasSeen)) {
                reportedAt.putIfAbsent(id, now);
            }
            if (!follower.isCritical() || !known.contains(id) || blame.wasDown(id)) {
                returnedAt.remove(id);
            } else if (away.contains(id)) {
                returnedAt.put(id, now);
            }
            Duration returned = returnedAt.get(id);
            if (returned != null) {
                Duration deadline = returned.plus(limits.observation(List.of(follower)));
                if (now.compareTo(deadline) < 0) {
                    deadlines.put(id, deadline);
                }
            } else if (mayRecover(follower, blame)) {
                Duration deadline = deadline(follower, firstFailedAt.computeIfAbsent(id, _ -> now));
                if (!restarted.contains(id) && now.compareTo(deadline) < 0) {
                    deadlines.put(id, deadline);
                }
            } else if (reportedAt.containsKey(id) && firstFailedAt.containsKey(id)) {
                restarted.add(id);
            }
        }
        away.clear();
        away.addAll(known);
        current.forEach(follower -> away.remove(follower.id()));
    }

    private boolean mayRecover(Follower follower, Blame blame) {
        Follower earlier = blame.earlier(follower);
        return limits.timeForChecks(follower).isPositive()
                && !follower.isStopped()
                && !blame.wasDown(follower.id())
                && follower.isWorseThan(earlier)
                && !follower.worseCheck(earlier).isEmpty();
    }

    /** Returns the time from which a failure counts. */
    private Duration deadline(Follower follower, Duration failed) {
        Duration reported = reportedAt.get(follower.id());
        boolean late = reported != null && failed.compareTo(reported.plus(RolloutLimits.SYNC)) > 0;
        if (late && !follower.isSuspect()) {
            return failed;
        }
        // The report is due early, so that a crash does not last for all of -wait.
        Duration end = reported == null
                ? Collections.min(List.of(limits.reports(), failed.plus(limits.observation(List.of(follower)))))
                : (late ? failed : reported).plus(limits.timeForChecks(follower));
        return limits.hasCanaries() ? end : Collections.min(List.of(end, failed.plus(UNTRIED_RESTART)));
    }

    boolean includes(Follower.Id instance) {
        return deadlines.containsKey(instance);
    }

    /** Returns when the next restart must be over, or nothing if no instance is restarting. */
    Optional<Duration> deadline() {
        return deadlines.values().stream().min(Duration::compareTo);
    }
}
