package dev.praetor.check;

import dev.praetor.base.time.Backoff;
import dev.praetor.model.catalog.HealthCheck;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one check is probed, and which results change its status. Pure: times are monotonic nanoseconds from the
 * caller, which also serializes the calls.
 *
 * <p><b>The problem.</b> With only <i>regular</i> probes, one per interval, a crashed instance gets traffic for half an
 * interval on average, and a new one waits as long for its first request. A shorter interval costs probes all the time.
 * But a result is likely to change only at a few known moments, so the check gets <i>early</i> probes then:
 *
 * <ul>
 *   <li>When it is new, and when its port gains a listener. A program often registers or listens before it is ready, so
 *       these probes repeat with a doubling delay until one succeeds, and their failures are discarded. The repeats of a
 *       new check end at its first regular probe, and those after a gain end within one interval.
 *   <li>When its port loses its listener. This probe runs once, and its failure is not discarded.
 * </ul>
 *
 * <p><b>The invariants.</b>
 *
 * <ol>
 *   <li>Only a probe changes a status. Marking a check critical when its listener disappears does not work: the port
 *       may be forwarded without a listener, as Docker does, or the listener may be back already.
 *   <li>Early probes never move the regular ones, which therefore stay spread over their interval, even if all checks
 *       start or crash together. Probes do not overlap, so an early probe that is still running when a regular one is due
 *       takes its place.
 *   <li>Early results never count toward a threshold; see {@link Thresholds#updateEarly}.
 *   <li>Early probes are limited per check and per process. A probe over a limit waits. The last one that a check may
 *       send is reserved for a loss, so a crash loop cannot use up the limit and leave a dead instance passing.
 * </ol>
 *
 * <p><b>Listeners</b> are sampled, so a program can start, pass a probe and crash between two samples. A check that starts
 * to succeed is therefore assumed to have a listener, and the next sample without one is a loss. For a forwarded port,
 * that costs one extra probe per recovery.
 */
public final class CheckSchedule {

    public static final Duration MINIMUM_INTERVAL = Duration.ofSeconds(1);

    /** The early probes that one check may send at once, and per second after that. */
    static final int CHECK_BURST = 20;

    static final int CHECK_RATE = 1;

    /** The same for all checks together. The first probe after a listener's change may exceed the burst by as much again. */
    static final int SHARED_BURST = 100;

    static final int SHARED_RATE = 200;

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** Keeps differences between times from overflowing. */
    private static final Duration MAXIMUM_INTERVAL = Duration.ofNanos(Long.MAX_VALUE / 4);

    private static final Backoff REPEATS = new Backoff(Duration.ofMillis(50), MAXIMUM_INTERVAL);

    private enum Reason {
        REGULAR,
        /** The check is new, or an early probe is repeated. */
        STARTING,
        GAIN,
        LOSS
    }

    private final long interval;
    private final Thresholds thresholds;
    private final @Nullable SharedLimit shared;
    private final Allowance allowance;

    private long regularAt;
    private @Nullable Reason pending;
    private long pendingAt;
    private long repeatUntil;
    private int repeats;
    private @Nullable Reason running;
    private long startedAt;
    private boolean succeeded;
    private boolean listening;

    private CheckSchedule(Probe probe, String status, @Nullable SharedLimit shared, long now) {
        this.interval = intervalNanos(probe);
        this.thresholds = Thresholds.resuming(probe, status);
        this.shared = CheckKind.running(probe).runsCommand() ? null : shared;
        this.allowance = new Allowance(now);
        this.repeatUntil = now;
    }

    /**
     * Returns the schedule of a check that an agent starts. Its first regular probe comes at a random point of the
     * interval, or within a second if the check shows a saved status, which may be outdated.
     *
     * @param resumedStatus the status from before a planned restart, or null
     * @param shared null for no early probes; script and Docker checks never get any
     */
    public static CheckSchedule onAgent(
            Probe probe,
            @Nullable String resumedStatus,
            @Nullable SharedLimit shared,
            RandomGenerator random,
            long now) {
        CheckSchedule schedule = new CheckSchedule(probe, resumedStatus == null ? "" : resumedStatus, shared, now);
        schedule.regularAt = now + random.nextLong(resumedStatus == null ? schedule.interval : SECOND);
        schedule.probeUntilSuccess(Reason.STARTING, now, schedule.regularAt);
        return schedule;
    }

    /**
     * Returns the schedule of a check that a server starts. Its first probe is a regular one, because a failure is what
     * makes the leader try another server, and a new check then repeats it for one interval. The exception is a new check
     * that is passing: it has a status to lose, so it starts as on an agent.
     *
     * @param status the status from which thresholds count; if empty, the first result takes effect
     * @param shared null if the check is not new, but has only moved to this server
     * @param start the time of the first probe
     */
    public static CheckSchedule onServer(Probe probe, String status, @Nullable SharedLimit shared, long start) {
        CheckSchedule schedule = new CheckSchedule(probe, status, shared, start);
        long grace = shared != null && status.equals(HealthCheck.PASSING) ? shared.below(schedule.interval) : 0;
        schedule.regularAt = start + grace;
        schedule.probeUntilSuccess(Reason.STARTING, start, start + (grace > 0 ? grace : schedule.interval));
        return schedule;
    }

    private static long intervalNanos(Probe probe) {
        return probe.interval().compareTo(MAXIMUM_INTERVAL) > 0
                ? MAXIMUM_INTERVAL.toNanos()
                : Math.max(probe.interval().toNanos(), MINIMUM_INTERVAL.toNanos());
    }

    /** Returns whether {@link #onListener} can have an effect. */
    public boolean allowsEarlyProbes() {
        return shared != null;
    }

    /** Returns when to call {@link #begin}. Meaningless while a probe is running. */
    public long dueNanos() {
        return pending != null && pendingAt - regularAt < 0 ? pendingAt : regularAt;
    }

    /** Returns whether the running probe is expected to fail, because its target may still be starting. */
    public boolean expectsFailure() {
        return running == Reason.STARTING || running == Reason.GAIN;
    }

    /** Returns whether to start a probe now, which must end in {@link #finish}. If not, {@link #dueNanos} may have moved. */
    public boolean begin(long now) {
        if (running != null || now - dueNanos() < 0) {
            return false;
        }
        boolean regular = now - regularAt >= 0;
        if (!regular && !admit(now)) {
            return false;
        }
        running = regular ? Reason.REGULAR : pending;
        pending = null;
        startedAt = now;
        return true;
    }

    private boolean admit(long now) {
        long wait = allowance.delay(pending == Reason.LOSS ? CHECK_BURST : CHECK_BURST - 1, CHECK_RATE, now);
        if (wait == 0 && shared != null) {
            wait = shared.takeOrDelay(pending == Reason.STARTING ? SHARED_BURST : 2 * SHARED_BURST, now);
        }
        if (wait > 0) {
            pendingAt = now + wait;
            return false;
        }
        allowance.take(CHECK_RATE, now);
        return true;
    }

    /** Records the running probe's result. Returns the status to report with its output, or null to report nothing. */
    public @Nullable String finish(String status, long now) {
        boolean failed = status.equals(HealthCheck.CRITICAL);
        boolean regular = running == Reason.REGULAR || now - regularAt >= 0;
        boolean discarded = failed && expectsFailure();
        running = null;
        if (failed) {
            repeat(now);
        } else {
            listening |= !succeeded;
            repeatUntil = now;
            pending = pending == Reason.LOSS ? pending : null;
        }
        succeeded = !failed;
        if (regular) {
            // Counts as if the probe had started when the regular one was due.
            regularAt = now + Math.max(0, regularAt - startedAt) + interval;
            return thresholds.update(status);
        }
        return discarded ? null : thresholds.updateEarly(status);
    }

    private void repeat(long now) {
        if (pending == null && now - repeatUntil < 0) {
            pendingAt = now + REPEATS.exact(++repeats).toNanos();
            pending = pendingAt - repeatUntil < 0 ? Reason.STARTING : null;
        }
    }

    /**
     * Records a sample of the check's local port. Call it when the port changes, and once after each probe.
     *
     * @return whether {@link #dueNanos} may have moved
     */
    public boolean onListener(boolean present, long now) {
        if (shared == null || present == listening) {
            return false;
        }
        listening = present;
        if (present) {
            probeUntilSuccess(Reason.GAIN, now, now + interval);
        } else {
            pending = Reason.LOSS;
            pendingAt = now;
            repeatUntil = now;
        }
        return true;
    }

    private void probeUntilSuccess(Reason reason, long from, long until) {
        if (shared != null) {
            pending = reason;
            pendingAt = from;
            repeatUntil = until;
            repeats = 0;
        }
    }

    /** Limits the early probes of all checks of an agent, or of all that a server runs. Thread-safe. */
    public static final class SharedLimit {

        private final Allowance allowance;
        private final RandomGenerator random;

        public SharedLimit(RandomGenerator random, long now) {
            this.allowance = new Allowance(now);
            this.random = random;
        }

        private synchronized long below(long bound) {
            return random.nextLong(bound);
        }

        /** The delay is random, so that the waiting checks do not all return at once. */
        private synchronized long takeOrDelay(int burst, long now) {
            if (allowance.delay(burst, SHARED_RATE, now) > 0) {
                return 1 + below(SECOND);
            }
            allowance.take(SHARED_RATE, now);
            return 0;
        }
    }

    /** A token bucket, kept as the time at which it is full again, so that callers can use different bursts. */
    private static final class Allowance {

        private long fullAt;

        Allowance(long now) {
            fullAt = now;
        }

        long delay(int burst, int rate, long now) {
            return Math.max(0, fullAt - now - (burst - 1) * (SECOND / rate));
        }

        void take(int rate, long now) {
            fullAt = now + Math.max(0, fullAt - now) + SECOND / rate;
        }
    }
}
