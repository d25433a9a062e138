package dev.praetor.grpc.peering;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.time.Clock;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a stream on their way from its event loop to the leader's executor. Bounded in bytes. Thread-safe.
 */
final class Inbox implements ResponseListener {

    /** Until its session starts, a stream is not authenticated, and has only subscriptions and heartbeats to send. */
    static final long MAX_BYTES_BEFORE_SESSION = 64 * 1024;

    private static final int MESSAGE_OVERHEAD = 48;

    private final Clock clock;

    @GuardedBy("this")
    private final Queue<byte[]> messages = new ArrayDeque<>();

    @GuardedBy("this")
    private long bytes;

    /** Counts the messages once the session has started. */
    @GuardedBy("this")
    private @Nullable HeapPool memory;

    @GuardedBy("this")
    private long lastArrival;

    @GuardedBy("this")
    private @Nullable Status end;

    @GuardedBy("this")
    private Runnable listener = () -> {};

    @GuardedBy("this")
    private boolean notified;

    Inbox(Clock clock) {
        this.clock = clock;
        this.lastArrival = clock.nanoTime();
    }

    /**
     * Sets the listener. It runs now, and whenever there is news after {@link #poll} returned null. It runs under this
     * object's lock, so it may poll but must not wait for another thread.
     */
    synchronized void onNews(Runnable news) {
        listener = news;
        if (memory == null) {
            memory = HeapPool.of(HeapShare.PEER_MESSAGES);
            memory.add(bytes);
        }
        notified = false;
        signal();
    }

    @Override
    public synchronized void message(byte[] message) {
        if (end != null) {
            return;
        }
        lastArrival = clock.nanoTime();
        long size = (long) message.length + MESSAGE_OVERHEAD;
        if (memory == null ? bytes + message.length > MAX_BYTES_BEFORE_SESSION : !memory.tryReserve(size, size)) {
            String limit = memory == null ? MAX_BYTES_BEFORE_SESSION + " bytes" : memory.describeLimit();
            end = new Status(Code.RESOURCE_EXHAUSTED, "the peer's unprocessed messages exceed the limit of " + limit);
        } else {
            messages.add(message);
            bytes += size;
        }
        signal();
    }

    @Override
    public synchronized void ended(Status status) {
        if (end == null) {
            end = status;
            signal();
        }
    }

    @GuardedBy("this")
    private void signal() {
        if (!notified) {
            notified = true;
            listener.run();
        }
    }

    synchronized byte @Nullable [] poll() {
        byte[] message = messages.poll();
        if (message == null) {
            notified = false;
        } else {
            release((long) message.length + MESSAGE_OVERHEAD);
        }
        return message;
    }

    /** Drops the messages of a closed session. */
    synchronized void clear() {
        messages.clear();
        release(bytes);
    }

    @GuardedBy("this")
    private void release(long size) {
        bytes -= size;
        if (memory != null) {
            memory.release(size);
        }
    }

    /** Returns why the stream ended, or null while it is open or has messages left. */
    synchronized @Nullable Status end() {
        return messages.isEmpty() ? end : null;
    }

    /** Returns the time since the last message. */
    synchronized Duration silence() {
        return Duration.ofNanos(clock.nanoTime() - lastArrival);
    }
}
