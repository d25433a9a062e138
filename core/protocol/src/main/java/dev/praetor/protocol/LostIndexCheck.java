package dev.praetor.protocol;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Ends the wait of a read whose index comes from a lost history. Thread-safe.
 *
 * <p><b>Problem.</b> After a rebuild, a client can wait for an index that the cluster will not reach for years. But a
 * cache, a view or a follower cannot tell that from being behind. If it responded at once, its client could get an older
 * value than it already has.
 *
 * <p><b>Invariant.</b> Only a leader that has confirmed its leadership declares an index lost. Everyone else keeps
 * waiting, and also sends the read one step closer to the leader. There, a valid index simply blocks. So the check
 * causes no early response unless the index is lost, and an outage cannot fail a stale read.
 *
 * <p>The check starts after a short delay. Ordinary lag has passed by then, and a client that never lowers its index
 * cannot spin.
 */
public final class LostIndexCheck<T> {

    public static final Duration DELAY = Duration.ofMillis(200);

    /** Starts short, because a cache or view that has just opened soon has its first index. */
    private static final Backoff RETRIES = new Backoff(DELAY, Duration.ofSeconds(2));

    private final PendingReply<T> result = new PendingReply<>();
    private final Timers timers;
    private final BooleanSupplier isAhead;
    private final Supplier<Reply<T>> upstream;

    @GuardedBy("this")
    private Runnable cancelStep = () -> {};

    @GuardedBy("this")
    private int steps;

    @GuardedBy("this")
    private boolean ended;

    private LostIndexCheck(Timers timers, BooleanSupplier isAhead, Supplier<Reply<T>> upstream) {
        this.timers = timers;
        this.isAhead = isAhead;
        this.upstream = upstream;
    }

    /**
     * Returns the outcome of a waiting read, or the upstream response if that comes first.
     *
     * @param isAhead whether the read's index is still above the local one
     * @param upstream must not block. It is called again after a failure, for as long as the read is ahead
     */
    public static <T> Reply<T> during(
            Reply<T> waiting, Timers timers, BooleanSupplier isAhead, Supplier<Reply<T>> upstream) {
        if (!isAhead.getAsBoolean()) {
            return waiting;
        }
        LostIndexCheck<T> check = new LostIndexCheck<>(timers, isAhead, upstream);
        check.schedule(DELAY);
        waiting.whenDone(check.result::complete);
        return check.result.whenEnded(() -> {
            check.end();
            waiting.cancel();
        });
    }

    /** Returns the upstream reply for a check that cannot decide yet. */
    public static <T> Reply<T> retry() {
        return Reply.failed(new RpcException("the index cannot be checked yet"));
    }

    private void schedule(Duration delay) {
        int step = nextStep();
        track(step, timers.schedule(delay, this::send)::cancel);
    }

    private void send() {
        int step = nextStep();
        if (!isAhead.getAsBoolean()) {
            return;
        }
        Reply<T> reply = Reply.defer(upstream);
        track(step, reply::cancel);
        reply.whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<T>) {
                result.complete(outcome);
            } else {
                schedule(RETRIES.exact(step / 2));
            }
        });
    }

    private synchronized int nextStep() {
        return ++steps;
    }

    private void track(int step, Runnable cancel) {
        synchronized (this) {
            if (!ended) {
                // A step may have finished, and started the next one, before it is tracked.
                cancelStep = step == steps ? cancel : cancelStep;
                return;
            }
        }
        cancel.run();
    }

    private void end() {
        Runnable cancel;
        synchronized (this) {
            ended = true;
            cancel = cancelStep;
        }
        cancel.run();
    }
}
