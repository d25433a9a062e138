package dev.praetor.server.endpoint.query;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Makes attempts in order until one gives an acceptable value. The next attempt starts when the newest one ends or is
 * still pending after a delay; a slow attempt keeps running and may still win. Thread-safe. The lock is not held while
 * an attempt starts or the result is delivered.
 */
final class StaggeredAttempts<T> {

    /**
     * The outcome of all attempts.
     *
     * @param value the first acceptable value to arrive; if none did, that of the last attempt in order that succeeded,
     *     or else the fallback
     * @param attempts the position of the accepted attempt, counted from 1, or the number of attempts if none was
     *     accepted
     */
    record Result<T>(T value, int attempts) {}

    private final int count;
    private final IntFunction<Reply<T>> attempt;
    private final Predicate<T> acceptable;
    private final Timers timers;
    private final Duration delay;
    private final PendingReply<Result<T>> result = new PendingReply<>(this::close);

    @GuardedBy("this")
    private final List<Runnable> cancellations = new ArrayList<>();

    @GuardedBy("this")
    private T fallback;

    @GuardedBy("this")
    private int fallbackPosition = -1;

    @GuardedBy("this")
    private int started;

    @GuardedBy("this")
    private int ended;

    @GuardedBy("this")
    private boolean closed;

    StaggeredAttempts(
            int count,
            IntFunction<Reply<T>> attempt,
            Predicate<T> acceptable,
            T fallback,
            Timers timers,
            Duration delay) {
        this.count = count;
        this.attempt = attempt;
        this.acceptable = acceptable;
        this.fallback = fallback;
        this.timers = timers;
        this.delay = delay;
    }

    /** Starts the first attempt. Call once. */
    Reply<Result<T>> run() {
        start(0);
        finishIfAllEnded();
        return result;
    }

    private void start(int position) {
        synchronized (this) {
            if (closed || position != started || position == count) {
                return;
            }
            started++;
        }
        Reply<T> reply = Reply.of(position).then(attempt::apply);
        if (position + 1 < count) {
            onClose(timers.schedule(delay, () -> start(position + 1))::cancel);
        }
        reply.whenDone(outcome -> ended(position, outcome));
        onClose(reply::cancel);
    }

    private void ended(int position, Outcome<T> outcome) {
        if (outcome instanceof Outcome.Success<T>(T value) && acceptable.test(value)) {
            finish(new Result<>(value, position + 1));
            return;
        }
        synchronized (this) {
            ended++;
            if (outcome instanceof Outcome.Success<T>(T value) && position > fallbackPosition) {
                fallback = value;
                fallbackPosition = position;
            }
        }
        start(position + 1);
        finishIfAllEnded();
    }

    private void finishIfAllEnded() {
        T last;
        synchronized (this) {
            if (closed || ended < count) {
                return;
            }
            last = fallback;
        }
        finish(new Result<>(last, count));
    }

    private void finish(Result<T> found) {
        close();
        result.succeed(found);
    }

    private void onClose(Runnable cancellation) {
        synchronized (this) {
            if (!closed) {
                cancellations.add(cancellation);
                return;
            }
        }
        cancellation.run();
    }

    private void close() {
        List<Runnable> pending;
        synchronized (this) {
            closed = true;
            pending = List.copyOf(cancellations);
            cancellations.clear();
        }
        pending.forEach(Runnable::run);
    }
}
