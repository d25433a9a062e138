package dev.praetor.agent.follow;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Watches a result with consecutive blocking queries. After a failure it reads the current state again, with
 * exponential backoff from 1 s to one minute plus up to 50% jitter. A query that returns immediately with the same
 * index also causes a backoff.
 *
 * <p>Each query is started by a timer, not by the previous completion, so a burst of changes costs one query per tick
 * and ready replies do not recurse. Thread-safe; the lock is never held during callbacks.
 */
public final class BlockingQueryLoop<R> implements AutoCloseable {

    private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);
    private static final Duration SUSPICIOUSLY_SHORT = Duration.ofSeconds(1);

    /**
     * The query to watch.
     *
     * @param read starts a query that blocks on the given index, or returns the current state for index 0
     * @param index extracts the index from a response
     */
    public record Subject<R>(LongFunction<Reply<R>> read, ToLongFunction<R> index) {}

    /** Receives the outcome of each query. Must not block, but may close the loop. */
    public interface Listener<R> {

        void responded(R response);

        /** Called on failure. The loop retries automatically. */
        void failed(Throwable cause);
    }

    private final Subject<R> subject;
    private final Duration minInterval;
    private final Listener<R> listener;
    private final Clock clock;
    private final Timers timers;
    private final RandomGenerator random;

    @GuardedBy("this")
    private long index;

    @GuardedBy("this")
    private int failures;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private @Nullable Reply<R> running;

    @GuardedBy("this")
    private Timers.@Nullable Timeout next;

    /**
     * Creates a loop that is idle until {@link #begin}.
     *
     * @param minInterval the minimum delay from a response to the next query
     */
    public BlockingQueryLoop(
            Subject<R> subject,
            Duration minInterval,
            Listener<R> listener,
            Clock clock,
            Timers timers,
            RandomGenerator random) {
        this.subject = subject;
        this.minInterval = minInterval;
        this.listener = listener;
        this.clock = clock;
        this.timers = timers;
        this.random = random;
    }

    /** Starts the first query. Call only once. */
    public void begin() {
        long after;
        synchronized (this) {
            next = null;
            if (closed) {
                return;
            }
            after = index;
        }
        long started = clock.nanoTime();
        Reply<R> reply = subject.read().apply(after);
        boolean abandoned;
        synchronized (this) {
            abandoned = closed;
            running = abandoned ? null : reply;
        }
        if (abandoned) {
            reply.cancel();
            return;
        }
        reply.whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Success<R>(R response) ->
                    responded(response, Duration.ofNanos(clock.nanoTime() - started));
                case Outcome.Failure<R>(Throwable cause) -> failed(cause);
            }
        });
    }

    private void responded(R response, Duration elapsed) {
        long newIndex = subject.index().applyAsLong(response);
        Duration delay;
        synchronized (this) {
            running = null;
            if (closed) {
                return;
            }
            boolean returnedEarly = newIndex == index && elapsed.compareTo(SUSPICIOUSLY_SHORT) < 0;
            // The index goes backward after a restore. Reset it, or the next query could block indefinitely.
            index = Long.compareUnsigned(newIndex, index) < 0 ? 0 : newIndex;
            failures = 0;
            delay = returnedEarly ? backoff(1) : minInterval;
        }
        listener.responded(response);
        continueAfter(delay);
    }

    private void failed(Throwable cause) {
        Duration delay;
        synchronized (this) {
            running = null;
            if (closed) {
                return;
            }
            index = 0;
            failures++;
            delay = backoff(failures);
        }
        listener.failed(cause);
        continueAfter(delay);
    }

    private Duration backoff(int attempts) {
        long doubled = MIN_BACKOFF.toNanos() << Math.clamp(attempts - 1L, 0, 10);
        long delay = Math.min(doubled, MAX_BACKOFF.toNanos());
        return Duration.ofNanos(delay + random.nextLong(delay / 2));
    }

    private synchronized void continueAfter(Duration delay) {
        if (!closed) {
            next = timers.schedule(delay, this::begin);
        }
    }

    /** Stops watching and cancels the current query. Idempotent. */
    @Override
    public void close() {
        Reply<R> inFlight;
        synchronized (this) {
            closed = true;
            inFlight = running;
            running = null;
            if (next != null) {
                next.cancel();
            }
        }
        if (inFlight != null) {
            inFlight.cancel();
        }
    }
}
