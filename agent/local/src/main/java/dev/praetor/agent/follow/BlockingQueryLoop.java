package dev.praetor.agent.follow;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.QueryPacing;
import dev.praetor.base.time.Timers;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.MonotonicReads;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Watches a result with consecutive blocking queries. After a failure it reads the current state again, with
 * exponential backoff from 1 s to one minute plus up to 50% jitter. {@link QueryPacing} has the other rules.
 *
 * <p>Each query is started by a timer, not by the previous completion, so a burst of changes costs one query per tick
 * and ready replies do not recurse. Thread-safe; the lock is never held during callbacks.
 */
public final class BlockingQueryLoop<R> implements AutoCloseable {

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /**
     * The query to watch.
     *
     * @param read starts a query that blocks on the given index, or returns the current state for index 0
     * @param index extracts the index from a response
     */
    public record Subject<R>(LongFunction<Reply<R>> read, ToLongFunction<R> index) {

        /**
         * Returns a subject of stale queries, which a server that is behind cannot take back in time. It serves one loop.
         *
         * @param wait zero for the servers' default
         */
        public static <R> Subject<R> stale(
                Duration wait, Function<QueryOptions, Reply<R>> send, ToLongFunction<R> index) {
            MonotonicReads<R> reads = new MonotonicReads<>(send, index);
            return new Subject<>(
                    after -> reads.read(new QueryOptionsBuilder()
                            .allowStale(true)
                            .minQueryIndex(after)
                            .maxQueryTime(wait)
                            .build()),
                    index);
        }
    }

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
    private final QueryPacing pacing = new QueryPacing(BACKOFF);

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private @Nullable Reply<R> running;

    @GuardedBy("this")
    private Timers.@Nullable Timeout next;

    /**
     * Creates a loop that is idle until {@link #begin}.
     *
     * @param minInterval the minimum time from the start of one blocking query to the start of the next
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
            after = pacing.index();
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
            delay = pacing.responded(newIndex, elapsed, minInterval);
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
            delay = pacing.failed(random);
        }
        listener.failed(cause);
        continueAfter(delay);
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
