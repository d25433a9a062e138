package dev.praetor.check;

import dev.praetor.model.catalog.HealthCheck;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one check is probed. {@link Assessment} decides what the results mean. Pure: times are monotonic
 * nanoseconds from the caller, which also serializes the calls.
 *
 * <p><b>The problem.</b> With only <i>regular</i> probes, one per interval, a crashed instance gets traffic for half an
 * interval on average, and a new one waits as long for its first request. A shorter interval costs probes all the time.
 * But a result is likely to change only at a few known moments, so the check gets <i>early</i> probes then:
 *
 * <ul>
 *   <li>When it is new, and when its port gains a listener. A program often registers or listens before it is ready, so
 *       these probes repeat with a doubling delay, until one succeeds or an interval has passed.
 *   <li>When its port {@linkplain ListenerHistory loses its listener}. The probe is needed because the port may be
 *       forwarded without a listener, as Docker does, or the listener may be back already.
 *   <li>At least once a second while the check is suspect, or its regular probe is overdue.
 * </ul>
 *
 * <p>A regular probe is <i>overdue</i> once it has taken {@linkplain ResponseTimes#patience much longer than usual}, until
 * it ends or an early probe succeeds. The program may hang or only be busy, so the schedule leaves the consequence to the leader.
 * A check that is registered again starts overdue if its predecessor was.
 *
 * <p><b>The invariant.</b> The regular probes run at the same times, and find the same program, as without early probes.
 * They therefore also stay spread over their interval, even if all checks start or crash together.
 *
 * <ul>
 *   <li>A regular probe does not wait for an early one. It supersedes that probe, which can then only end a suspicion.
 *   <li>No early probe starts shortly before a regular one, because the program might still be busy or not yet listening
 *       again. Only a suspect's probes start during one, because a regular UDP probe may wait for its whole timeout.
 *   <li>An overdue probe is joined by early ones only if the timeout fits into the interval. A program that serves one
 *       request at a time could otherwise still be busy with them when the next regular probe comes.
 * </ul>
 */
public final class CheckSchedule {

    public static final Duration MINIMUM_INTERVAL = Duration.ofSeconds(1);

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** A new check does not pass early for this long, because a script may be about to drain it or add another check. */
    private static final long HOLD = SECOND;

    /** A command gets no early probes, and may hide its whole node until its first run. */
    private static final long MAX_FIRST_COMMAND_DELAY = Duration.ofMinutes(1).toNanos();

    private static final long FIRST_REPEAT = Duration.ofMillis(50).toNanos();

    /** Keeps differences between times from overflowing. */
    private static final Duration MAXIMUM_INTERVAL = Duration.ofNanos(Long.MAX_VALUE / 4);

    private enum Delay {
        /** No regular probe is running, or it cannot become overdue. */
        IGNORED,
        WATCHED,
        OVERDUE
    }

    /** Which regular probes can become overdue. */
    private enum Watch {
        NONE,
        /** Those whose delay is evidence against the instance. */
        SUSPICIOUS,
        /** On a server, any overdue probe starts the second opinion. */
        ALL
    }

    private final long interval;
    private final Watch watch;
    private final boolean probesWhileOverdue;
    private final Assessment assessment;
    private final DatabaseResults database;
    private final ListenerHistory port;
    private final @Nullable EarlyProbeLimit limit;
    private final EarlyProbeLimit.Allowance allowance;

    private long regularAt;
    private boolean regularRuns;

    /** Added to the pause after the first regular probe, if that was moved from its random point. */
    private long shift;

    private @Nullable ProbeReason pending;
    private long pendingAt;
    private long heldUntil;
    private long repeatsFrom;
    private long repeatsUntil;
    private boolean earlyRuns;
    private boolean superseded;

    private ResponseTimes times;
    private long startedAt;
    private Delay delay = Delay.IGNORED;

    private CheckSchedule(
            Probe probe,
            Assessment assessment,
            Handover earlier,
            boolean onServer,
            @Nullable EarlyProbeLimit limit,
            long now) {
        this.interval = probe.interval().compareTo(MAXIMUM_INTERVAL) > 0
                ? MAXIMUM_INTERVAL.toNanos()
                : Math.max(probe.interval().toNanos(), MINIMUM_INTERVAL.toNanos());
        this.assessment = assessment;
        this.database = new DatabaseResults(earlier.successes() > 0);
        this.times = earlier.times();
        this.port = new ListenerHistory(earlier.keepsListening() || assessment.isSuspect(), now);
        this.limit = CheckKind.running(probe).runsCommand() ? null : limit;
        // Silence is a success for a UDP probe.
        boolean expectsResponse = CheckKind.running(probe) != CheckKind.UDP;
        this.watch =
                !expectsResponse ? Watch.NONE : onServer ? Watch.ALL : limit == null ? Watch.NONE : Watch.SUSPICIOUS;
        this.probesWhileOverdue =
                !onServer && this.limit != null && probe.effectiveTimeout().compareTo(Duration.ofNanos(interval)) <= 0;
        this.allowance = new EarlyProbeLimit.Allowance(now);
        this.heldUntil = now;
        this.repeatsUntil = now;
    }

    /**
     * Returns the schedule of a check that an agent has registered or loaded. Its first regular probe comes at a random
     * point of the interval.
     *
     * @param status the initial status, or that of the check which it replaces
     * @param suspicion that of the check which it replaces, if any
     * @param limit null for no early probes; script and Docker checks never get any
     */
    public static CheckSchedule onAgent(
            Probe probe,
            String status,
            @Nullable String suspicion,
            Handover earlier,
            @Nullable EarlyProbeLimit limit,
            RandomGenerator random,
            long now) {
        Assessment assessment = Assessment.registered(probe, status, earlier.successes(), suspicion);
        CheckSchedule schedule = new CheckSchedule(probe, assessment, earlier, false, limit, now);
        schedule.delay = earlier.overdue() && schedule.watchesDelay() ? Delay.OVERDUE : Delay.IGNORED;
        boolean command = CheckKind.running(probe).runsCommand();
        long drawn =
                random.nextLong(command ? Math.min(schedule.interval, MAX_FIRST_COMMAND_DELAY) : schedule.interval);
        long first = drawn;
        // Without early probes, a check that is postponed at every registration might never run.
        if (!command && assessment.startsWarmUp() && (limit != null || !earlier.isRepeat())) {
            // The first success should be an early one, and the second should not follow at once.
            first = (schedule.interval + drawn) / 2;
        } else if (!command && drawn > HOLD && drawn < HOLD + ListenerHistory.RELISTEN) {
            // This probe is too close to allow an early one, so it comes almost as soon as that would have.
            first = HOLD + (drawn - HOLD) / 8;
            schedule.shift = drawn - first;
        }
        schedule.regularAt = now + first;
        schedule.heldUntil = assessment.isCritical() ? now + HOLD : now;
        schedule.probeUntilSuccess(ProbeReason.REPEAT, now);
        return schedule;
    }

    /** Returns the schedule of a check that shows a saved status. That may be outdated, so it is probed within a second. */
    public static CheckSchedule resumed(
            Probe probe, String status, @Nullable EarlyProbeLimit limit, RandomGenerator random, long now) {
        CheckSchedule schedule =
                new CheckSchedule(probe, Assessment.resumed(probe, status), Handover.NONE, false, limit, now);
        schedule.regularAt = now + random.nextLong(SECOND);
        return schedule;
    }

    /**
     * Returns the schedule of a check that a server starts. Its first probe is a regular one, because a failure is what
     * makes the leader try another server, and a new check then repeats it for one interval. The exception is a new check
     * that is passing: it has a status to lose, so it starts as on an agent.
     *
     * @param status the status from which thresholds count; empty if the check has had no result
     * @param limit null if the check is not new, but has only moved to this server
     * @param start the earliest time for the first probe
     */
    public static CheckSchedule onServer(Probe probe, String status, @Nullable EarlyProbeLimit limit, long start) {
        Assessment assessment = status.isEmpty()
                ? Assessment.registered(probe, HealthCheck.CRITICAL, 0, null)
                : Assessment.resumed(probe, status);
        CheckSchedule schedule = new CheckSchedule(probe, assessment, Handover.NONE, true, limit, start);
        schedule.regularAt = start;
        if (limit != null) {
            schedule.regularAt += status.equals(HealthCheck.PASSING)
                    ? limit.randomBelow(schedule.interval)
                    : status.isEmpty() ? HOLD : 0;
            schedule.heldUntil = status.isEmpty() ? start + HOLD : start;
        }
        schedule.probeUntilSuccess(ProbeReason.REPEAT, start);
        return schedule;
    }

    public Handover handover() {
        return new Handover(assessment.successes(), port.keepsListening(), times, isOverdue(), true);
    }

    /** Returns whether {@link #onListener} can have an effect. */
    public boolean allowsEarlyProbes() {
        return limit != null;
    }

    public boolean isOverdue() {
        return delay == Delay.OVERDUE;
    }

    /**
     * Records how long the running probe has taken, and returns whether it has just become overdue. {@link #begin} does that
     * too, but a server's probe may first wait for its turn, which must not count.
     */
    public boolean onRunning(long elapsedNanos) {
        if (delay != Delay.WATCHED || elapsedNanos < times.patience()) {
            return false;
        }
        delay = Delay.OVERDUE;
        return true;
    }

    private boolean watchesDelay() {
        return watch == Watch.ALL || (watch == Watch.SUSPICIOUS && suspectsDelay());
    }

    /** Returns whether an overdue probe is evidence against the instance. Without an earlier success, it may be usual. */
    public boolean suspectsDelay() {
        return times.isKnown() && assessment.isSuspectable() && !assessment.isSuspect();
    }

    /** Returns when to call {@link #begin}, or nothing if only the end of a running probe can change that. */
    public OptionalLong dueNanos() {
        if (fitsEarlyProbe(pendingAt)) {
            return OptionalLong.of(pendingAt);
        }
        if (delay == Delay.WATCHED) {
            return OptionalLong.of(startedAt + times.patience());
        }
        return regularRuns ? OptionalLong.empty() : OptionalLong.of(regularAt);
    }

    private boolean fitsEarlyProbe(long at) {
        return pending != null
                && !earlyRuns
                && (regularRuns ? awaitsRecovery() : regularAt - at >= times.fastest() + port.recoveryNanos());
    }

    private boolean awaitsRecovery() {
        return assessment.isSuspect() || (isOverdue() && probesWhileOverdue);
    }

    /** Returns the probe to start now, which must end in {@link #finish}. If there is none, {@link #dueNanos} may have moved. */
    public @Nullable ProbeReason begin(long now) {
        if (!regularRuns && now - regularAt >= 0) {
            regularRuns = true;
            superseded = earlyRuns;
            startedAt = now;
            pendingAt = now + SECOND / 2;
            if (!isOverdue()) {
                delay = watchesDelay() ? Delay.WATCHED : Delay.IGNORED;
            }
            return ProbeReason.REGULAR;
        }
        if (onRunning(now - startedAt) && probesWhileOverdue) {
            repeatsFrom = now - SECOND;
            schedule(ProbeReason.REPEAT, now);
        }
        ProbeReason reason = pending;
        if (reason == null || limit == null || now - pendingAt < 0) {
            return null;
        }
        pendingAt = now;
        if (!fitsEarlyProbe(now)) {
            return null;
        }
        pendingAt += limit.takeOrDelay(allowance, reason, now);
        if (pendingAt != now) {
            return null;
        }
        pending = null;
        earlyRuns = true;
        superseded = false;
        return reason;
    }

    /** Records a probe's result, and returns its effect, or null if a regular probe has superseded it. */
    public @Nullable CheckUpdate finish(ProbeReason reason, CheckResult probed, long now) {
        CheckResult result = database.interpret(probed, assessment.isCritical(), now);
        boolean failed = result.status().equals(HealthCheck.CRITICAL);
        CheckUpdate update;
        if (reason == ProbeReason.REGULAR) {
            regularRuns = false;
            superseded = earlyRuns;
            regularAt = now + interval + shift;
            shift = 0;
            delay = Delay.IGNORED;
            if (!failed) {
                times = times.with(now - startedAt);
            }
            update = assessment.onRegular(result);
        } else {
            earlyRuns = false;
            if (superseded && (failed || !awaitsRecovery())) {
                if (pending == null && awaitsRecovery()) {
                    repeat(now);
                }
                return null;
            }
            update = assessment.onEarly(result, reason == ProbeReason.LOSS);
        }
        pending = null;
        if (!failed) {
            delay = Delay.IGNORED;
            repeatsUntil = now;
            if (reason != ProbeReason.LOSS) {
                port.onSuccess(now);
            }
            return update;
        }
        // A failure after a loss, or a regular one, may be due to a crash that the next sample shows.
        boolean mayBeStarting = update.early() && reason != ProbeReason.LOSS;
        if (mayBeStarting) {
            port.onProbe(now);
        }
        if (mayBeStarting || assessment.awaitsSuccess()) {
            repeat(now);
        }
        return update;
    }

    private void repeat(long now) {
        long doubled = Math.max(FIRST_REPEAT, now - repeatsFrom);
        long at = now + (awaitsRecovery() ? Math.min(doubled, SECOND) : doubled);
        if (awaitsRecovery() || at - repeatsUntil < 0) {
            schedule(ProbeReason.REPEAT, at);
        }
    }

    /**
     * Records a sample of the check's local port. Call it when the port changes, and once after each probe.
     *
     * @return whether {@link #dueNanos} may have moved
     */
    public boolean onListener(boolean present, long now) {
        // What the sample means depends on the running probe's result, and another sample follows that.
        if (limit == null || regularRuns || earlyRuns) {
            return false;
        }
        ListenerHistory.Event event = port.onSample(present, assessment.isUnconfirmed(), now);
        switch (event) {
            case NONE -> {}
            case GAIN, RETURN -> {
                pending = pending == ProbeReason.LOSS ? null : pending;
                if (event == ListenerHistory.Event.GAIN ? assessment.awaitsSuccess() : assessment.isSuspect()) {
                    probeUntilSuccess(ProbeReason.GAIN, now);
                }
            }
            case LOSS -> onLoss(now, now);
            case DOUBTFUL_LOSS -> onLoss(now + port.patienceNanos(), now);
        }
        return event != ListenerHistory.Event.NONE;
    }

    private void onLoss(long probeAt, long now) {
        repeatsFrom = now - SECOND;
        repeatsUntil = now;
        if (!assessment.isSuspect()) {
            pending = null;
            if (assessment.isSuspectable()) {
                schedule(ProbeReason.LOSS, probeAt);
            }
        }
    }

    /** A check that is not critical gets these probes too, because they find its port and its first output. */
    private void probeUntilSuccess(ProbeReason reason, long now) {
        if (limit != null && (assessment.awaitsSuccess() || !assessment.isCritical())) {
            schedule(reason, now);
            repeatsFrom = pendingAt;
            repeatsUntil = pendingAt + interval;
        }
    }

    private void schedule(ProbeReason reason, long at) {
        pending = reason;
        pendingAt = at - heldUntil < 0 ? heldUntil : at;
    }
}
