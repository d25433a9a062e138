package dev.praetor.rpc.port;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the cryptography of inbound TLS handshakes, at the rate that its threads can sustain.
 *
 * <p><b>Problem.</b> A handshake takes milliseconds of CPU time, and thousands of agents connect at once when another
 * server fails. On the event loops, that would stall heartbeats and forwarded writes for seconds, and take every core
 * from Raft.
 *
 * <p><b>Order.</b> A handshake has a few <i>steps</i>, with a network round trip between them. Steps of handshakes that
 * have begun go first, so that no work is wasted, and so do those of other servers. New handshakes start in the order of
 * arrival while few are waiting, and none for long. Otherwise there is a <i>backlog</i>, and the newest goes first: the
 * oldest is about to reach its timeout, and serving in order would then finish none in time. When the backlog is full, the
 * oldest is dropped.
 *
 * <p><b>Rejected alternative.</b> A limit on concurrent handshakes would let a few clients that stall in the middle lock
 * out everyone. Here, a client that sends nothing takes no place in the queue.
 *
 * <p>Thread-safe. The lock is not held while a step runs.
 */
final class HandshakeScheduler {

    /** The limit on new handshakes that wait for a thread. */
    static final int MAX_WAITING = 1024;

    /** Up to this many waiting handshakes start in the order of arrival. */
    static final int SHORT_BACKLOG = 32;

    /** On a slow or busy machine, even a few handshakes take longer than their clients wait. */
    static final Duration SHORT_WAIT = Duration.ofSeconds(1);

    /** Exactly one of these methods is called. */
    interface Step {

        void run();

        /** The step will not run, so its connection must be closed. */
        void drop();
    }

    private record Waiting(Step step, long sinceNanos) {}

    private final Executor threads;
    private final Clock clock;

    /** Bounded by the connections, each of which has at most one step. */
    @GuardedBy("this")
    private final Deque<Step> urgent = new ArrayDeque<>();

    @GuardedBy("this")
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    HandshakeScheduler(Executor threads, Clock clock) {
        this.clock = clock;
        this.threads = threads;
    }

    /**
     * @param isUrgent whether the handshake has begun, or is another server's
     */
    void submit(Step step, boolean isUrgent) {
        Step displaced = add(step, isUrgent);
        if (displaced != null) {
            // The new step takes its turn.
            displaced.drop();
            return;
        }
        try {
            threads.execute(() -> next().run());
        } catch (RejectedExecutionException portClosed) {
            next().drop();
        }
    }

    private synchronized @Nullable Step add(Step step, boolean isUrgent) {
        if (isUrgent) {
            urgent.add(step);
            return null;
        }
        waiting.add(new Waiting(step, clock.nanoTime()));
        return waiting.size() > MAX_WAITING ? waiting.removeFirst().step() : null;
    }

    private synchronized Step next() {
        if (!urgent.isEmpty()) {
            return urgent.removeFirst();
        }
        return (hasBacklog() ? waiting.removeLast() : waiting.removeFirst()).step();
    }

    /** Returns whether a client that connects now may not be served. */
    synchronized boolean hasBacklog() {
        Waiting oldest = waiting.peekFirst();
        return oldest != null
                && (waiting.size() > SHORT_BACKLOG || clock.nanoTime() - oldest.sinceNanos() > SHORT_WAIT.toNanos());
    }
}
