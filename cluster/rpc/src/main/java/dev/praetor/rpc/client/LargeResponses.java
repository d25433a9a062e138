package dev.praetor.rpc.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.rpc.ServerAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Decides which large responses may continue to arrive. Thread-safe.
 *
 * <p><b>Problem.</b> A response does not announce its size, and decoding it and encoding the result take several times
 * its bytes. Responses that fit into the heap one after another may therefore not fit together.
 *
 * <p><b>Rule.</b> All responses arrive at full speed until they fill an eighth of their pool. Beyond that, only each
 * server's oldest large response gets yamux window updates. The others <em>wait</em>: the server keeps their remaining
 * bytes, and the connection keeps serving other streams, including the probes of the server's health. The oldest response
 * never waits, so there is no deadlock, and a frozen or distant server delays only its own responses.
 *
 * <p>A response keeps its place and its bytes until its callback returns. That callback runs outside the event loops, where
 * the HTTP API encodes a result at once instead of queueing it. So responses arrive no faster than the agent can process
 * them.
 *
 * <p><b>Bounds.</b> A wait ends at the call's deadline. Each stream's first window arrives unasked, so responses that would
 * wait are rejected once the pool is three quarters full. The rest is left to the oldest and to small ones.
 *
 * <p><b>Rejected alternatives.</b> Repeating a rejected call makes the same responses collide again. If a response waited
 * only when the pool is full, partial responses would wait for each other. Pausing the socket would stop small calls too.
 */
final class LargeResponses {

    static final String TOO_MANY = "Too many large responses at once";

    private static final int UNPACED_DIVISOR = 8;
    private static final int IDLE_THREAD_SECONDS = 10;

    private final HeapPool memory;

    /** Needs no shutdown, because idle threads exit. Virtual threads would keep other tasks from their carriers. */
    private final ThreadPoolExecutor callbacks;

    /** Each server's large responses, oldest first. */
    @GuardedBy("this")
    private final Map<ServerAddress, SequencedSet<Place>> queues = new HashMap<>();

    /** One response's place in its server's queue. */
    static final class Place {
        private final ServerAddress server;
        private final Runnable wake;

        /** Guarded by the {@link LargeResponses}. */
        private boolean waiting;

        private Place(ServerAddress server, Runnable wake) {
            this.server = server;
            this.wake = wake;
        }
    }

    LargeResponses(HeapPool memory) {
        this.memory = memory;
        int threads = Runtime.getRuntime().availableProcessors();
        callbacks = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_THREAD_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("rpc-response-", 0).factory());
        callbacks.allowCoreThreadTimeOut(true);
    }

    /**
     * Adds a response, which must later {@link #leave} or be {@linkplain #deliver delivered}.
     *
     * @param wake called on any thread when a waiting response should call {@link #mayContinue} again
     */
    synchronized Place join(ServerAddress server, Runnable wake) {
        Place place = new Place(server, wake);
        queues.computeIfAbsent(server, _ -> new LinkedHashSet<>()).add(place);
        return place;
    }

    /**
     * Returns whether a response may get a window update. If not, it is woken later.
     *
     * @throws MemoryLimitException if there is no room to wait
     */
    synchronized boolean mayContinue(Place place) {
        place.waiting = mustWait(place);
        if (place.waiting && memory.reserved() > memory.allowance() / 4 * 3) {
            throw exhausted(TOO_MANY);
        }
        return !place.waiting;
    }

    @GuardedBy("this")
    private boolean mustWait(Place place) {
        return !isOldest(place) && memory.reserved() > memory.allowance() / UNPACED_DIVISOR;
    }

    /** Returns whether a response is its server's oldest, and so will never wait again. */
    synchronized boolean isOldest(Place place) {
        SequencedSet<Place> queue = queues.get(place.server);
        return queue == null || queue.getFirst().equals(place);
    }

    /** Runs the callback of a complete response on another thread, and counts its bytes until that returns. */
    void deliver(Place place, int bytes, Runnable callback) {
        memory.add(bytes);
        callbacks.execute(() -> {
            try {
                callback.run();
            } finally {
                memory.release(bytes);
                leave(place);
            }
        });
    }

    /** Removes a response whose bytes have been released. */
    void leave(Place place) {
        remove(place).forEach(Runnable::run);
    }

    private synchronized List<Runnable> remove(Place place) {
        queues.computeIfPresent(place.server, (_, queue) -> queue.remove(place) && queue.isEmpty() ? null : queue);
        List<Runnable> woken = new ArrayList<>();
        for (SequencedSet<Place> queue : queues.values()) {
            for (Place next : queue) {
                if (mustWait(next)) {
                    break;
                }
                if (next.waiting) {
                    next.waiting = false;
                    woken.add(next.wake);
                }
            }
        }
        return woken;
    }

    /** Returns the error for a response that may fit later. */
    MemoryLimitException exhausted(String problem) {
        return MemoryLimitException.exhausted(problem + ": RPC responses have a memory limit of "
                + memory.describeLimit() + ". Try again later; " + HeapShare.REMEDY);
    }
}
