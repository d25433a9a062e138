package dev.praetor.server.route;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.LostIndexCheck;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds reads until this server has applied an index, so that a client sees its own write on any server. Thread-safe.
 * The lock is not held while waiters are completed.
 */
public final class AppliedIndex {

    /** The start of the error for a read that timed out. RPC errors are strings, so agents recognize its text. */
    public static final String NOT_APPLIED = "Timed out waiting for min-index ";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final LongSupplier current;
    private final Supplier<Reply<Void>> confirmLeadership;
    private final Timers timers;
    private final Executor executor;

    @GuardedBy("this")
    private final NavigableSet<Wait> waits = new TreeSet<>();

    @GuardedBy("this")
    private long sequence;

    /**
     * @param current returns the index of the published state
     * @param confirmLeadership succeeds only on the leader, once it has applied all acknowledged writes
     */
    public AppliedIndex(
            LongSupplier current, Supplier<Reply<Void>> confirmLeadership, Timers timers, Executor executor) {
        this.current = current;
        this.confirmLeadership = confirmLeadership;
        this.timers = timers;
        this.executor = executor;
    }

    public @Unsigned long get() {
        return current.getAsLong();
    }

    public boolean hasReached(@Unsigned long index) {
        return Long.compareUnsigned(get(), index) >= 0;
    }

    /**
     * Returns the index that must exist for a blocking query's index to be valid. Some clients add one to the last index
     * that they got, and must still block.
     */
    public static @Unsigned long impliedBy(QueryOptions options) {
        return options.minQueryIndex() == 0 ? 0 : options.minQueryIndex() - 1;
    }

    /** Returns the outcome of a waiting read, or of {@code current} once this server, as the leader, finds the index lost. */
    public <T> Reply<T> unlessLost(@Unsigned long index, Reply<T> waiting, Supplier<Reply<T>> current) {
        return whileAhead(
                index,
                waiting,
                () -> confirmLeadership.get().then(_ -> hasReached(index) ? new PendingReply<>() : current.get()));
    }

    /** Runs a {@link LostIndexCheck} if this server has not applied the index. */
    <T> Reply<T> whileAhead(@Unsigned long index, Reply<T> waiting, Supplier<Reply<T>> upstream) {
        return LostIndexCheck.during(
                waiting,
                timers,
                () -> !hasReached(index),
                () -> Reply.by(executor, () -> true).then(_ -> upstream.get()));
    }

    /** Completes once the index is applied, or fails with {@link RpcException} after five seconds. */
    public Reply<Void> await(@Unsigned long index) {
        Wait wait;
        synchronized (this) {
            wait = new Wait(index, sequence++);
            wait.timeout = timers.schedule(TIMEOUT, () -> executor.execute(wait::finish));
            waits.add(wait);
        }
        if (hasReached(index)) {
            wait.finish();
        }
        return wait.reply;
    }

    /** Called on the apply thread after a state is published. */
    public synchronized void advance(@Unsigned long index) {
        while (!waits.isEmpty() && Long.compareUnsigned(waits.first().index, index) <= 0) {
            Wait reached = waits.removeFirst();
            executor.execute(reached::finish);
        }
    }

    private final class Wait implements Comparable<Wait> {
        final PendingReply<Void> reply = new PendingReply<>(this::remove);
        final @Unsigned long index;
        final long number;
        Timers.@Nullable Timeout timeout;

        Wait(@Unsigned long index, long number) {
            this.index = index;
            this.number = number;
        }

        void finish() {
            remove();
            if (hasReached(index)) {
                reply.complete(Outcome.done());
            } else {
                reply.fail(new RpcException(
                        ErrorCode.INDEX_NOT_APPLIED,
                        NOT_APPLIED + Long.toUnsignedString(index) + ": after " + TIMEOUT.toSeconds()
                                + "s the server has applied only index " + Long.toUnsignedString(get())));
            }
        }

        private void remove() {
            synchronized (AppliedIndex.this) {
                waits.remove(this);
                Objects.requireNonNull(timeout).cancel();
            }
        }

        @Override
        public int compareTo(Wait other) {
            return index == other.index ? Long.compare(number, other.number) : Long.compareUnsigned(index, other.index);
        }
    }
}
