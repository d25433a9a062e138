package dev.praetor.agent.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckSchedule;
import dev.praetor.check.CheckUpdate;
import dev.praetor.check.Handover;
import dev.praetor.check.LastSuccess;
import dev.praetor.check.ProbeReason;
import dev.praetor.check.Prober;
import dev.praetor.model.catalog.HealthCheck;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a check's probes when its {@link CheckSchedule} says so. Each probe gets a virtual thread from the executor.
 * Thread-safe; this object's lock is not held while probing or reporting.
 */
final class PeriodicCheck implements RunningCheck {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final LocalCheck check;
    private final Prober prober;
    private final Prober earlyProber;
    private final PortWatcher.Watch port;
    private final Consumer<CheckUpdate> results;
    private final OverdueReporter delays;
    private final Timers timers;
    private final Clock clock;
    private final Executor executor;
    private final LastSuccess lastSuccess = new LastSuccess();

    @GuardedBy("this")
    private final CheckSchedule schedule;

    @GuardedBy("this")
    private Timers.Timeout next = () -> {};

    /** Held from the end of a probe until its result has been reported, so that results stay in order. */
    private final Object reporting = new Object();

    @GuardedBy("this")
    private boolean stopped;

    /**
     * @param earlyProber the same probe without log lines, because it often fails. It may overlap with the other
     * @param port sees the addresses that both probers dial
     */
    PeriodicCheck(
            LocalCheck check,
            CheckSchedule schedule,
            Prober prober,
            Prober earlyProber,
            PortWatcher.Watch port,
            Consumer<CheckUpdate> results,
            OverdueReporter delays,
            Timers timers,
            Clock clock,
            Executor executor) {
        this.check = check;
        this.schedule = schedule;
        this.prober = prober;
        this.earlyProber = earlyProber;
        this.port = port;
        this.results = results;
        this.delays = delays;
        this.timers = timers;
        this.clock = clock;
        this.executor = executor;
    }

    @Override
    public synchronized void start() {
        if (schedule.isOverdue()) {
            delays.overdue(check.id());
        }
        setTimer();
    }

    @GuardedBy("this")
    private void setTimer() {
        next.cancel();
        OptionalLong due = schedule.dueNanos();
        if (!stopped && due.isPresent()) {
            next = timers.schedule(Duration.ofNanos(due.getAsLong() - clock.nanoTime()), this::onDue);
        }
    }

    private void onDue() {
        ProbeReason reason;
        synchronized (this) {
            boolean wasOverdue = schedule.isOverdue();
            reason = stopped ? null : schedule.begin(clock.nanoTime());
            if (schedule.isOverdue() && !wasOverdue) {
                delays.overdue(check.id());
            }
            setTimer();
        }
        if (reason != null) {
            executor.execute(() -> Tasks.run("health_check", () -> run(reason)));
        }
    }

    private void run(ProbeReason reason) {
        long startedAt = clock.nanoTime();
        CheckResult result;
        try {
            result = result(reason == ProbeReason.REGULAR ? prober : earlyProber);
        } catch (InterruptedException shutdown) {
            Thread.currentThread().interrupt();
            return;
        }
        boolean watchPort;
        synchronized (reporting) {
            CheckUpdate update;
            synchronized (this) {
                if (stopped) {
                    return;
                }
                boolean wasOverdue = schedule.isOverdue();
                update = schedule.finish(reason, result, clock.nanoTime());
                if (wasOverdue && !schedule.isOverdue()) {
                    delays.ended(check.id(), !result.status().equals(HealthCheck.CRITICAL));
                }
                watchPort = schedule.allowsEarlyProbes();
                setTimer();
            }
            if (update != null) {
                CheckResult shown = update.shown();
                lastSuccess.record(shown == null ? HealthCheck.CRITICAL : shown.status(), startedAt);
                results.accept(update);
            }
        }
        if (watchPort) {
            port.afterProbe(this::onListener);
        }
    }

    /**
     * Runs the prober. Any failure, even an {@link Error}, becomes a critical result, because the next run may succeed.
     */
    private CheckResult result(Prober chosen) throws InterruptedException {
        try {
            return chosen.probe();
        } catch (RuntimeException | Error cause) {
            LOG.atError()
                    .setCause(cause)
                    .addKeyValue("check", check.id())
                    .addKeyValue("error", cause)
                    .log("Check failed to run");
            return CheckResult.critical(cause.getMessage() == null ? cause.toString() : cause.getMessage());
        }
    }

    private synchronized void onListener(boolean present) {
        if (schedule.onListener(present, clock.nanoTime())) {
            setTimer();
        }
    }

    @Override
    public boolean passedWithin(Duration age) {
        return lastSuccess.isWithin(age, clock.nanoTime());
    }

    @Override
    public synchronized Handover handoverTo(LocalCheck next) {
        return next.type().probe().hasSameTarget(check.type().probe()) ? schedule.handover() : Handover.NONE;
    }

    @Override
    public void stop() {
        synchronized (this) {
            if (!stopped && schedule.isOverdue()) {
                delays.ended(check.id(), false);
            }
            stopped = true;
            next.cancel();
        }
        port.close();
    }
}
