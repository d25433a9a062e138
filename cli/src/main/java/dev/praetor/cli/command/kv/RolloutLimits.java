package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Rollout} requires, and how long it gives the health checks. Pure.
 *
 * @param reports the deadline for reports
 * @param observe how long to watch after the last report, or null to derive that from the checks
 * @param minInstances how many healthy instances must report
 * @param hasCanaries whether canaries try the change first, so that the job can afford to wait for slow {@link Restarts}
 */
record RolloutLimits(Duration reports, @Nullable Duration observe, long minInstances, boolean hasCanaries) {

    private static final Duration USUAL_OBSERVATION = Duration.ofSeconds(30);

    /** A slower check is covered only if it fits into {@code -wait}, so that a daily check cannot stall a job. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(5);

    /** The time for a check's result to reach the servers. */
    static final Duration SYNC = Duration.ofSeconds(2);

    /** Returns how long to watch some instances after their last report. */
    Duration observation(Collection<Follower> followers) {
        if (observe != null) {
            return observe;
        }
        Duration longest = Collections.min(List.of(reports, USUAL_OBSERVATION));
        for (Follower follower : followers) {
            longest = Collections.max(List.of(longest, timeForChecks(follower)));
        }
        return longest;
    }

    /** Returns how long to wait for an instance's health to reflect its state; zero if nothing is known. */
    Duration timeForChecks(Follower follower) {
        Duration delay = follower.checks().delay();
        Duration needed = delay.isPositive() ? delay.plus(SYNC) : Duration.ZERO;
        if (observe != null) {
            return Collections.min(List.of(needed, observe));
        }
        List<Duration> bounds = List.of(MAX_DELAY, reports);
        return delay.compareTo(Collections.max(bounds)) <= 0 ? needed : Collections.min(bounds);
    }

    /** Returns a warning if the observation of some instances could end before their checks fail. */
    Optional<String> shortfall(Collection<Follower> followers) {
        Duration observation = observation(followers);
        return followers.stream()
                .filter(follower -> follower.checks().delay().isPositive())
                .max(Comparator.comparing(follower -> follower.checks().delay()))
                .filter(slowest -> slowest.checks().delay().plus(SYNC).compareTo(observation) > 0)
                .map(slowest -> "the checks of service " + GoQuote.quote(slowest.service()) + " can take "
                        + GoDuration.format(slowest.checks().delay()) + " to fail and "
                        + GoDuration.format(SYNC) + " to reach the catalog, but the observation lasts "
                        + GoDuration.format(observation) + ", so a bad change may pass. Raise "
                        + (observe == null ? "-wait" : "-observe") + " to "
                        + GoDuration.format(slowest.checks().delay().plus(SYNC)) + ".");
    }

    RolloutLimits withMinInstances(long count) {
        return new RolloutLimits(reports, observe, count, hasCanaries);
    }
}
