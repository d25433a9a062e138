package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link ElectionBackoff} to JRaft, which reads the maximum delay whenever it schedules its election or vote
 * timer. The election timeout itself stays fixed, because JRaft derives the leader lease, the pre-vote check and the
 * heartbeat interval from it. {@link FastFailover} bypasses both timers. Thread-safe.
 */
final class BackoffOptions extends RaftOptions {

    private final LongSupplier term;
    private final Supplier<Duration> electionTimeout;
    private final LongSupplier nanoClock;
    private final IntSupplier allowanceMillis;

    /** Null until the first timer is scheduled. */
    @GuardedBy("this")
    private @Nullable ElectionBackoff backoff;

    /**
     * @param term returns the current term; must not take a JRaft lock
     * @param allowanceMillis returns the extra time that {@link Stalls} grants a candidate to collect its votes
     */
    BackoffOptions(
            LongSupplier term,
            Supplier<Duration> electionTimeout,
            LongSupplier nanoClock,
            IntSupplier allowanceMillis) {
        this.allowanceMillis = allowanceMillis;
        this.term = term;
        this.electionTimeout = electionTimeout;
        this.nanoClock = nanoClock;
    }

    @Override
    public synchronized int getMaxElectionDelayMs() {
        long currentTerm = term.getAsLong();
        long now = nanoClock.getAsLong();
        Duration timeout = electionTimeout.get();
        backoff = backoff == null
                ? ElectionBackoff.initial(currentTerm, now)
                : backoff.observe(currentTerm, now, timeout);
        return Math.toIntExact(backoff.jitter(now, timeout).toMillis()) + allowanceMillis.getAsInt();
    }
}
