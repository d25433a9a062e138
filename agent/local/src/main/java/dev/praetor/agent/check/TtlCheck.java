package dev.praetor.agent.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.CheckState;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckResult;
import dev.praetor.check.LastSuccess;
import dev.praetor.check.Output;
import dev.praetor.model.catalog.HealthCheck;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A check whose status is set by a client, and that turns critical if no update arrives within the TTL (semantics.md
 * 5.4). Thread-safe; the lock is not held while reporting.
 */
final class TtlCheck implements RunningCheck {

    private final LocalCheck check;
    private final Duration ttl;
    private final int outputMaximum;
    private final CheckResultWriter results;
    private final Timers timers;
    private final Clock clock;
    private final Consumer<CheckState> persistence;
    private final Duration firstDeadline;
    private final LastSuccess lastSuccess = new LastSuccess();

    /** Whether {@link #lastOutput} reports an expiry from before the agent restarted. */
    @GuardedBy("this")
    private boolean outputShowsExpiry;

    /** The deadline in seconds since the epoch, or 0 if there is none. */
    @GuardedBy("this")
    private long expiresAt;

    @GuardedBy("this")
    private String lastStatus;

    @GuardedBy("this")
    private String lastOutput;

    @GuardedBy("this")
    private boolean expired;

    @GuardedBy("this")
    private Timers.@Nullable Timeout deadline;

    @GuardedBy("this")
    private boolean stopped;

    /**
     * The TTL begins at {@link #start}.
     *
     * @param resumed the persisted update, if still valid after a restart; otherwise {@code null}
     */
    TtlCheck(
            LocalCheck check,
            @Nullable CheckState resumed,
            int outputMaximum,
            CheckResultWriter results,
            Timers timers,
            Clock clock,
            Consumer<CheckState> persistence) {
        this.check = check;
        this.ttl = check.type().probe().ttl();
        this.outputMaximum = outputMaximum;
        this.results = results;
        this.timers = timers;
        this.clock = clock;
        this.persistence = persistence;
        this.lastStatus = resumed == null ? check.check().status() : resumed.status();
        this.lastOutput = resumed == null ? "" : resumed.output();
        this.outputShowsExpiry =
                resumed != null && resumed.expires() == 0 && resumed.status().equals(HealthCheck.CRITICAL);
        this.firstDeadline = resumed == null ? ttl : remaining(resumed, ttl, clock.wallMillis());
    }

    /** Returns the remaining lifetime of a persisted update, capped at the TTL in case the wall clock jumped. */
    static Duration remaining(CheckState state, Duration ttl, long wallMillis) {
        Duration rest = Duration.ofMillis(state.expires() * 1000 - wallMillis);
        if (rest.isNegative()) {
            return Duration.ZERO;
        }
        return rest.compareTo(ttl) > 0 ? ttl : rest;
    }

    @Override
    public synchronized void start() {
        arm(firstDeadline);
    }

    /** Returns the deadline in seconds since the epoch, or 0 if it has passed. */
    synchronized long expires() {
        return expired ? 0 : expiresAt;
    }

    @Override
    public boolean passedWithin(Duration age) {
        return lastSuccess.isWithin(age, clock.nanoTime());
    }

    void update(String status, String output) {
        lastSuccess.record(status, clock.nanoTime());
        show(status, output);
    }

    private void show(String status, String output) {
        String truncated = Output.truncateHead(output, outputMaximum);
        synchronized (this) {
            if (stopped) {
                return;
            }
            lastStatus = status;
            lastOutput = truncated;
            outputShowsExpiry = false;
            expired = false;
            arm(ttl);
        }
        results.report(check, new CheckResult(status, truncated));
        long expires = Math.addExact(clock.wallMillis(), ttl.toMillis()) / 1000;
        persistence.accept(new CheckState(check.id(), truncated, status, expires));
    }

    /** If the check has expired, restores its last status for another TTL. */
    void renewExpired() {
        String status;
        String output;
        synchronized (this) {
            if (!expired) {
                return;
            }
            status = lastStatus;
            output = lastOutput;
        }
        show(status, output);
    }

    @GuardedBy("this")
    private void arm(Duration delay) {
        if (deadline != null) {
            deadline.cancel();
        }
        expiresAt = (clock.wallMillis() + delay.toMillis()) / 1000;
        deadline = timers.schedule(delay, this::expire);
    }

    private void expire() {
        String output;
        synchronized (this) {
            if (stopped) {
                return;
            }
            expired = true;
            lastSuccess.record(HealthCheck.CRITICAL, clock.nanoTime());
            output = outputShowsExpiry ? lastOutput : Output.expired(lastOutput);
        }
        results.report(check, CheckResult.critical(output));
    }

    @Override
    public synchronized void stop() {
        stopped = true;
        if (deadline != null) {
            deadline.cancel();
        }
    }
}
