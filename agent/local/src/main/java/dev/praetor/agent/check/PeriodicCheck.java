package dev.praetor.agent.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckResult;
import dev.praetor.check.Prober;
import dev.praetor.check.Thresholds;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a prober periodically: first at a random point in the first interval, then one interval after each run ends
 * (semantics.md 5.1). Each run gets a virtual thread from the executor. Thread-safe; the lock is
 * not held while probing or reporting.
 */
final class PeriodicCheck implements RunningCheck {

    private static final Logger log = LoggerFactory.getLogger("agent");

    private final LocalCheck check;
    private final Duration interval;
    private final Duration firstDelay;
    private final Prober prober;
    private final Thresholds thresholds;
    private final CheckResultWriter results;
    private final Timers timers;
    private final Executor executor;

    @GuardedBy("this")
    private Timers.@Nullable Timeout next;

    @GuardedBy("this")
    private boolean stopped;

    /**
     * @param firstDelay the delay from {@link #start} to the first run; less than one interval
     */
    PeriodicCheck(
            LocalCheck check,
            Duration interval,
            Duration firstDelay,
            Prober prober,
            Thresholds thresholds,
            CheckResultWriter results,
            Timers timers,
            Executor executor) {
        this.check = check;
        this.interval = interval;
        this.firstDelay = firstDelay;
        this.prober = prober;
        this.thresholds = thresholds;
        this.results = results;
        this.timers = timers;
        this.executor = executor;
    }

    @Override
    public void start() {
        schedule(firstDelay);
    }

    private synchronized void schedule(Duration delay) {
        if (!stopped) {
            next = timers.schedule(delay, () -> executor.execute(() -> Tasks.run("health_check", this::runOnce)));
        }
    }

    private void runOnce() {
        try {
            CheckResult result = result();
            String status = thresholds.update(result.status());
            if (status != null && !isStopped()) {
                results.report(check, new CheckResult(status, result.output()));
            }
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
        } finally {
            schedule(interval);
        }
    }

    /**
     * Runs the prober. Any failure, even an {@link Error}, becomes a critical result, because the next run may succeed.
     */
    private CheckResult result() throws InterruptedException {
        try {
            return prober.probe();
        } catch (RuntimeException | Error cause) {
            log.atError()
                    .setCause(cause)
                    .addKeyValue("check", check.id())
                    .addKeyValue("error", cause)
                    .log("Check failed to run");
            return CheckResult.critical(cause.getMessage() == null ? cause.toString() : cause.getMessage());
        }
    }

    private synchronized boolean isStopped() {
        return stopped;
    }

    @Override
    public synchronized void stop() {
        stopped = true;
        if (next != null) {
            next.cancel();
        }
    }
}
