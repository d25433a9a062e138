package dev.praetor.server.probe;

import static dev.praetor.base.Lists.orEmpty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckCidrs;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckSchedule;
import dev.praetor.check.CheckType;
import dev.praetor.check.EarlyProbeLimit;
import dev.praetor.check.Output;
import dev.praetor.check.StoredChecks;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.probe.ProbeDelay;
import dev.praetor.model.probe.ProbeOrder;
import dev.praetor.model.probe.ProbeReport;
import dev.praetor.model.probe.ProbeReports;
import dev.praetor.model.probe.ProbeSession;
import dev.praetor.model.probe.ProbeSync;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the checks that the leader has assigned to this server, with the leader's settings. It reads no replicated
 * state, and drops all checks when the leader stops syncing. Thread-safe.
 */
final class ProbeWorker {

    /** By this time, a leader that cannot reach this server has reassigned its checks. */
    static final Duration SESSION_TIMEOUT = Duration.ofSeconds(4);

    /** Spreads the first runs when many checks arrive together. */
    private static final Duration START_SPACING = Duration.ofMillis(2);

    /** Runs that are due at about the same time start together, because waking threads is much of a probe's cost. */
    private static final long RESOLUTION_NANOS = Duration.ofMillis(50).toNanos();

    /** A job, its schedule and its timer, which the quota does not count. */
    private static final int BYTES_PER_JOB = 448;

    private final Clock clock;
    private final Timers timers;
    private final EarlyProbeLimit earlyProbes;

    @GuardedBy("this")
    private final ProbeLanes<ProbeJob> lanes;

    @GuardedBy("this")
    private final Map<Long, ProbeJob> jobs = new HashMap<>();

    @GuardedBy("this")
    private final LargeProbes<ProbeJob> turns;

    @GuardedBy("this")
    private final UnsentReports unsent = new UnsentReports(HeapShare.CHECK_OUTPUTS.bytes());

    private final HeapPool memory = HeapPool.of(HeapShare.STATE);

    @GuardedBy("this")
    private ProbeRunner runner;

    @GuardedBy("this")
    private @Nullable ProbeSession session;

    @GuardedBy("this")
    private Timers.Timeout expiry = () -> {};

    @GuardedBy("this")
    private CheckCidrs allowed = new CheckCidrs(List.of());

    @GuardedBy("this")
    private Duration updateInterval = Duration.ZERO;

    @GuardedBy("this")
    private int outputMaxSize;

    @GuardedBy("this")
    private long nextStartNanos;

    ProbeWorker(Clock clock, Timers timers, RandomGenerator random) {
        this.clock = clock;
        this.timers = timers;
        this.earlyProbes = new EarlyProbeLimit(random, clock.nanoTime());
        this.runner = new NetworkRunner(timers);
        ProbeLanes<ProbeJob> created = new ProbeLanes<>(clock, this::probe);
        this.lanes = created;
        this.turns = new LargeProbes<>(HeapShare.RUNNING_PROBES.bytes(), created::submit);
    }

    /** Replaces the network, for simulations. */
    synchronized void useRunner(ProbeRunner replacement) {
        runner = replacement;
    }

    /** Starts a session that the leader has confirmed. */
    synchronized void open(ProbeSession confirmed) {
        endSession();
        session = confirmed;
        nextStartNanos = clock.nanoTime();
    }

    synchronized void endSession() {
        session = null;
        expiry.cancel();
        turns.clearWaiting();
        List.copyOf(jobs.keySet()).forEach(this::stop);
        unsent.clear();
        memory.set(0);
    }

    /** @throws RpcException if the request is not part of the current session */
    synchronized ProbeReports sync(ProbeSync request) {
        if (!request.session().matches(session)) {
            throw new RpcException("unknown probe session");
        }
        expiry.cancel();
        expiry = timers.schedule(SESSION_TIMEOUT, this::endSession);
        allowed = CheckCidrs.parse(orEmpty(request.checkCidrs()));
        updateInterval = request.updateInterval();
        outputMaxSize = request.outputMaxSize();
        orEmpty(request.stop()).forEach(order -> stop(order.id()));
        orEmpty(request.start()).forEach(this::start);
        lanes.forEachRunning((job, elapsed) -> reportDelay(job.onRunning(elapsed)));
        lanes.preemptSlowRuns();
        memory.set((long) BYTES_PER_JOB * jobs.size());
        return unsent.take();
    }

    @GuardedBy("this")
    private void start(ProbeOrder order) {
        CheckType definition = StoredChecks.decode(order.definition());
        if (definition == null) {
            // The failure leads to a second opinion, which moves the check to a server that can read it.
            unsent.put(new ProbeReport(
                    order.id(), HealthCheck.CRITICAL, "The server cannot read the check's definition", true));
            return;
        }
        Duration interval = definition.probe().interval();
        Duration delay = order.once() ? Duration.ZERO : order.delayed() ? interval : firstDelay(interval);
        CheckSchedule schedule = CheckSchedule.onServer(
                order.once() ? definition.probe().withoutThresholds() : definition.probe(),
                order.status(),
                order.registered() ? earlyProbes : null,
                clock.nanoTime() + delay.toNanos());
        ProbeJob job = new ProbeJob(order, definition, schedule);
        jobs.put(job.id, job);
        if (job.once) {
            onDue(job);
        } else {
            schedule(job, Duration.ofNanos(job.dueNanos() - clock.nanoTime()));
        }
    }

    @GuardedBy("this")
    private Duration firstDelay(Duration interval) {
        long now = clock.nanoTime();
        // Capped, because checks that have since been stopped must not delay new ones.
        long delay = Math.clamp(nextStartNanos - now, 0, (jobs.size() + 1L) * START_SPACING.toNanos());
        nextStartNanos = now + delay + START_SPACING.toNanos();
        return Duration.ofNanos(delay % interval.toNanos());
    }

    private void scheduleNext(ProbeJob job) {
        long due = job.dueNanos();
        long half = RESOLUTION_NANOS / 2;
        schedule(job, Duration.ofNanos(due - clock.nanoTime() + half - Math.floorMod(due + half, RESOLUTION_NANOS)));
    }

    @GuardedBy("this")
    private void stop(long id) {
        unsent.remove(id);
        ProbeJob job = jobs.remove(id);
        if (job != null) {
            job.nextRun.cancel();
            lanes.remove(job);
            turns.remove(job);
        }
    }

    private void schedule(ProbeJob job, Duration delay) {
        job.nextRun = timers.schedule(delay, () -> onDue(job));
    }

    private synchronized void onDue(ProbeJob job) {
        if (!job.equals(jobs.get(job.id))) {
            return;
        }
        if (job.begin(now(job))) {
            turns.submit(job, job.runBytes);
        } else {
            scheduleNext(job);
        }
    }

    /** Returns the time for a job whose timer has fired, which rounding lets happen just before the job is due. */
    private long now(ProbeJob job) {
        long now = clock.nanoTime();
        return now + Math.max(0, job.dueNanos() - now);
    }

    private synchronized Runnable probe(ProbeJob job) {
        CheckType check = job.check();
        int maximum = Output.maximum(check.probe().outputMaxSize(), outputMaxSize);
        return runner.start(check, allowed, maximum, result -> onResult(job, result, maximum));
    }

    private synchronized void onResult(ProbeJob job, CheckResult result, int maximum) {
        if (!lanes.finish(job)) {
            return;
        }
        turns.remove(job);
        boolean wasOverdue = job.isOverdue();
        ProbeReport report = job.report(result, clock.nanoTime(), updateInterval, maximum);
        if (!job.once) {
            scheduleNext(job);
        }
        if (report != null) {
            unsent.put(report);
        }
        reportDelay(wasOverdue ? new ProbeDelay(job.id, false, false) : null);
    }

    private synchronized void reportDelay(@Nullable ProbeDelay delay) {
        if (delay != null) {
            unsent.put(delay);
        }
    }
}
