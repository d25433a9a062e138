package dev.praetor.rpc.port;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
 * arrival while few are waiting. With a long backlog, the newest goes first: the oldest is about to reach its timeout,
 * and serving in order would then finish none in time. When the backlog is full, the oldest is dropped.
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

    /** Exactly one of these methods is called. */
    interface Step {

        void run();

        /** The step will not run, so its connection must be closed. */
        void drop();
    }

    private final Executor threads;

    /** Bounded by the connections, each of which has at most one step. */
    @GuardedBy("this")
    private final Deque<Step> urgent = new ArrayDeque<>();

    @GuardedBy("this")
    private final Deque<Step> waiting = new ArrayDeque<>();

    HandshakeScheduler(Executor threads) {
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
        (isUrgent ? urgent : waiting).add(step);
        return waiting.size() > MAX_WAITING ? waiting.removeFirst() : null;
    }

    private synchronized Step next() {
        if (!urgent.isEmpty()) {
            return urgent.removeFirst();
        }
        return waiting.size() > SHORT_BACKLOG ? waiting.removeLast() : waiting.removeFirst();
    }
}
