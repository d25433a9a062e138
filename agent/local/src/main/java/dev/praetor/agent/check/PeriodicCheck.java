package dev.praetor.agent.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckSchedule;
import dev.praetor.check.Prober;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a check's probes when its {@link CheckSchedule} says so. Each probe gets a virtual thread from the executor.
 * Thread-safe; the lock is not held while probing or reporting.
 */
final class PeriodicCheck implements RunningCheck {

    private static final Logger log = LoggerFactory.getLogger("agent");

    private final LocalCheck check;
    private final Prober prober;
    private final Prober quietProber;
    private final PortWatcher.Watch port;
    private final CheckResultWriter results;
    private final Timers timers;
    private final Clock clock;
    private final Executor executor;

    @GuardedBy("this")
    private final CheckSchedule schedule;

    @GuardedBy("this")
    private Timers.Timeout next = () -> {};

    /** True from the start of a probe until its result has been reported, so that results stay in order. */
    @GuardedBy("this")
    private boolean busy;

    @GuardedBy("this")
    private boolean stopped;

    /**
     * @param quietProber the same probe without log lines, for when a failure is expected
     * @param port sees the addresses that both probers dial
     */
    PeriodicCheck(
            LocalCheck check,
            CheckSchedule schedule,
            Prober prober,
            Prober quietProber,
            PortWatcher.Watch port,
            CheckResultWriter results,
            Timers timers,
            Clock clock,
            Executor executor) {
        this.check = check;
        this.schedule = schedule;
        this.prober = prober;
        this.quietProber = quietProber;
        this.port = port;
        this.results = results;
        this.timers = timers;
        this.clock = clock;
        this.executor = executor;
    }

    @Override
    public synchronized void start() {
        setTimer();
    }

    @GuardedBy("this")
    private void setTimer() {
        if (!stopped && !busy) {
            next.cancel();
            next = timers.schedule(Duration.ofNanos(schedule.dueNanos() - clock.nanoTime()), this::onDue);
        }
    }

    private void onDue() {
        Prober chosen;
        synchronized (this) {
            if (stopped || busy || !schedule.begin(clock.nanoTime())) {
                setTimer();
                return;
            }
            busy = true;
            chosen = schedule.expectsFailure() ? quietProber : prober;
        }
        executor.execute(() -> Tasks.run("health_check", () -> run(chosen)));
    }

    private void run(Prober chosen) {
        CheckResult result;
        try {
            result = result(chosen);
        } catch (InterruptedException shutdown) {
            Thread.currentThread().interrupt();
            return;
        }
        String status;
        boolean watchPort;
        synchronized (this) {
            if (stopped) {
                return;
            }
            status = schedule.finish(result.status(), clock.nanoTime());
            watchPort = schedule.allowsEarlyProbes();
        }
        try {
            if (status != null) {
                results.report(check, new CheckResult(status, result.output()));
            }
            if (watchPort) {
                port.afterProbe(this::onListener);
            }
        } finally {
            synchronized (this) {
                busy = false;
                setTimer();
            }
        }
    }

    /**
     * Runs the prober. Any failure, even an {@link Error}, becomes a critical result, because the next run may succeed.
     */
    private CheckResult result(Prober chosen) throws InterruptedException {
        try {
            return chosen.probe();
        } catch (RuntimeException | Error cause) {
            log.atError()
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
    public void stop() {
        synchronized (this) {
            stopped = true;
            next.cancel();
        }
        port.close();
    }
}
