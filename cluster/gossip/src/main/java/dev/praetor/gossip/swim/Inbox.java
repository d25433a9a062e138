package dev.praetor.gossip.swim;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.gossip.codec.Alive;
import dev.praetor.gossip.codec.Dead;
import dev.praetor.gossip.codec.Message;
import dev.praetor.gossip.codec.Suspect;
import dev.praetor.gossip.codec.UserMessage;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Hands messages from packets to the pool's thread. Pings and their responses come first, in order. Alive messages and
 * then all others follow in LIFO order, because the newest are the most useful under load (wire-gossip.md section 3).
 * Any thread may add. The lock is never held while a message is handled.
 */
final class Inbox {

    /** The capacity of each queue. */
    static final int MAX_WAITING = 1024;

    /** The number of messages to handle before yielding to other tasks. */
    private static final int BATCH_SIZE = 128;

    /** A message with its sender and its arrival time on the pool's clock. */
    record Received(Message message, InetSocketAddress from, long nanos) {}

    private final Executor thread;
    private final Consumer<Received> handler;

    @GuardedBy("this")
    private final Deque<Received> direct = new ArrayDeque<>();

    @GuardedBy("this")
    private final Deque<Received> alive = new ArrayDeque<>();

    @GuardedBy("this")
    private final Deque<Received> others = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean scheduled;

    /**
     * @param thread the pool's thread, which runs the handler
     */
    Inbox(Executor thread, Consumer<Received> handler) {
        this.thread = thread;
        this.handler = handler;
    }

    /** Adds a message. Returns false if it was dropped because its queue is full. */
    boolean add(Received received) {
        synchronized (this) {
            Deque<Received> queue = queue(received.message());
            if (queue.size() >= MAX_WAITING) {
                return false;
            }
            queue.addLast(received);
            if (scheduled) {
                return true;
            }
            scheduled = true;
        }
        thread.execute(this::drain);
        return true;
    }

    @GuardedBy("this")
    private Deque<Received> queue(Message message) {
        return switch (message) {
            case Alive ignored -> alive;
            case Suspect ignored -> others;
            case Dead ignored -> others;
            case UserMessage ignored -> others;
            default -> direct;
        };
    }

    private void drain() {
        try {
            for (int count = 0; count < BATCH_SIZE; count++) {
                Received next = next();
                if (next == null) {
                    return;
                }
                handler.accept(next);
            }
        } finally {
            reschedule();
        }
    }

    /** Schedules another drain if messages may remain, even after the handler threw. */
    private void reschedule() {
        synchronized (this) {
            if (!scheduled) {
                return;
            }
        }
        thread.execute(this::drain);
    }

    private synchronized @Nullable Received next() {
        Received found = direct.pollFirst();
        if (found == null) {
            found = alive.pollLast();
        }
        if (found == null) {
            found = others.pollLast();
        }
        if (found == null) {
            scheduled = false;
        }
        return found;
    }
}
