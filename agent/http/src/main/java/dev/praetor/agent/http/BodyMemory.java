package dev.praetor.agent.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the memory of all requests being received or served. Thread-safe.
 *
 * <p>A <em>waiting</em> request is a blocking query, or a response whose reader has stalled. It keeps its memory for
 * minutes, so a retry does not help the requests that it crowds out. Waiting requests are therefore admitted only while
 * an eighth of the pool stays free. If large requests or other pools take that room too, small requests overdraw the
 * {@link HeapPool}.
 */
final class BodyMemory {
    private static final Logger LOG = LoggerFactory.getLogger("agent.http");

    /** A connection's memory is counted in units of this many bytes, so small requests are not counted at all. */
    private static final long STEP = 64 * 1024;

    private static final int SHORT_RESERVE_DIVISOR = 8;

    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final HeapPool budget;
    private final AtomicLong rejections = new AtomicLong();
    private final AtomicLong loggedAt = new AtomicLong(System.nanoTime() - LOG_INTERVAL_NANOS);

    BodyMemory(long limit) {
        this.budget = HeapPool.of(HeapShare.HTTP_REQUESTS, limit);
    }

    static BodyMemory ofProcess() {
        return new BodyMemory(HeapShare.HTTP_REQUESTS.bytes());
    }

    /** One connection's share of the budget. Confined to its event loop. */
    final class Share {
        private final InetSocketAddress client;
        private long reserved;

        private Share(InetSocketAddress client) {
            this.client = client;
        }

        /**
         * Sets the number of bytes that the connection holds. Returns false, and changes nothing, if that would exceed
         * the total limit.
         */
        boolean hold(long bytes) {
            return hold(bytes, bytes);
        }

        /**
         * Like {@link #hold(long)}, for a connection with several requests.
         *
         * @param item the size of the request or response that grows, which may overdraw the pool if it is small
         */
        boolean hold(long bytes, long item) {
            long delta = growth(bytes);
            if (delta > 0 && !budget.tryReserve(delta, item)) {
                rejected(client);
                return false;
            }
            if (delta < 0) {
                budget.release(-delta);
            }
            reserved += delta;
            return true;
        }

        /**
         * Like {@link #hold(long)}, for a share that holds only blocking queries. It also fails if the share would
         * grow into the room for short requests. A query that only replaces a finished one needs no more memory, so a burst
         * of other requests does not interrupt a program's watches.
         */
        boolean holdWaiting(long bytes) {
            long delta = growth(bytes);
            if (delta > 0 && !hasRoomToWait(delta)) {
                rejected(client);
                return false;
            }
            return hold(bytes);
        }

        private long growth(long bytes) {
            return bytes / STEP * STEP - reserved;
        }

        /** Whether the connection holds more than a small request needs. */
        boolean isLarge() {
            return reserved > 0;
        }
    }

    /** The memory of one request's decoded body. Thread-safe. */
    final class Reservation implements LongConsumer {

        private final InetSocketAddress client;

        @GuardedBy("this")
        private long reserved;

        @GuardedBy("this")
        private boolean released;

        private Reservation(InetSocketAddress client) {
            this.client = client;
        }

        /** Reserves more bytes, or throws {@link MemoryLimitException}. */
        @Override
        public synchronized void accept(long bytes) {
            if (released) {
                return;
            }
            if (!budget.tryReserve(bytes)) {
                rejected(client);
                throw MemoryLimitException.exhausted(rejection());
            }
            reserved += bytes;
        }

        /** Returns the memory; later reservations are ignored. Idempotent. */
        synchronized void release() {
            released = true;
            if (reserved > 0) {
                budget.release(reserved);
                reserved = 0;
            }
        }
    }

    Reservation reservation(InetSocketAddress client) {
        return new Reservation(client);
    }

    Share share(InetSocketAddress client) {
        return new Share(client);
    }

    /** Whether waiting requests may hold this many more bytes. */
    boolean hasRoomToWait(long bytes) {
        long allowance = budget.allowance();
        return budget.reserved() + bytes <= allowance - allowance / SHORT_RESERVE_DIVISOR;
    }

    /** A counter that grows whenever a request or a large response is rejected for lack of memory. */
    long shortages() {
        return rejections.get() + Headroom.PROCESS.rejections();
    }

    private void rejected(InetSocketAddress client) {
        rejections.incrementAndGet();
        long now = System.nanoTime();
        long before = loggedAt.get();
        if (now - before >= LOG_INTERVAL_NANOS && loggedAt.compareAndSet(before, now)) {
            LOG.atWarn()
                    .addKeyValue("from", client)
                    .addKeyValue("limit", budget.describeLimit())
                    .log("Request rejected: requests in progress use too much memory"
                            + " (raise it with PRAETOR_JAVA_OPTIONS=-Xmx…)");
        }
    }

    /** Returns the error message for a rejected client. */
    String rejection() {
        return "Too many large requests at once: requests in progress use " + budget.describeLimit()
                + ". Try again later; " + HeapShare.REMEDY;
    }

    /** Returns the error message for a rejected blocking query. */
    String waitingRejection() {
        return "Too many blocking queries at once: they must leave 1/" + SHORT_RESERVE_DIVISOR
                + " of the memory for requests free, and the limit is " + budget.describeLimit()
                + ". Watch fewer keys or services, or try again later; " + HeapShare.REMEDY;
    }
}
