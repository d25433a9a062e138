package dev.praetor.agent.http;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.rpc.call.MemoryBudget;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the memory of all requests that have come in part or are being answered: a quarter of the heap, and at least one body of the largest size. Any thread.
 */
final class BodyMemory {
    private static final Logger LOG = LoggerFactory.getLogger("agent.http");

    /** What a connection holds is counted in steps of so many bytes, so that small requests are not counted at all. */
    private static final long STEP = 64 * 1024;

    private static final long LOG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final long limit;
    private final MemoryBudget budget;
    private final AtomicLong loggedAt = new AtomicLong(System.nanoTime() - LOG_PAUSE_NANOS);

    BodyMemory(long limit) {
        this.limit = limit;
        this.budget = new MemoryBudget(limit);
    }

    static BodyMemory ofProcess() {
        return new BodyMemory(Math.max(2 * Edge.MAX_BODY, Runtime.getRuntime().maxMemory() / 4));
    }

    /** The share of one connection. Owned by its event loop. */
    final class Share {
        private final InetSocketAddress client;
        private long taken;

        private Share(InetSocketAddress client) {
            this.client = client;
        }

        /** Says how many bytes the connection holds now; false, and the count stays as it was, when all together would hold too many. */
        boolean hold(long bytes) {
            long more = bytes / STEP * STEP - taken;
            if (more > 0 && !budget.take(more)) {
                tell(client);
                return false;
            }
            if (more < 0) {
                budget.give(-more);
            }
            taken += more;
            return true;
        }

        /** Whether the connection holds more than a small request needs. */
        boolean isLarge() {
            return taken > 0;
        }
    }

    /** The memory of one request's decoded body. Thread-safe. */
    final class Reservation implements LongConsumer {

        private final InetSocketAddress client;
        private long taken;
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
            if (!budget.take(bytes)) {
                tell(client);
                throw MemoryLimitException.exhausted(refusal());
            }
            taken += bytes;
        }

        /** Returns the memory; later reservations are ignored. Idempotent. */
        synchronized void release() {
            released = true;
            if (taken > 0) {
                budget.give(taken);
                taken = 0;
            }
        }
    }

    Reservation reservation(InetSocketAddress client) {
        return new Reservation(client);
    }

    Share share(InetSocketAddress client) {
        return new Share(client);
    }

    private void tell(InetSocketAddress client) {
        long now = System.nanoTime();
        long before = loggedAt.get();
        if (now - before >= LOG_PAUSE_NANOS && loggedAt.compareAndSet(before, now)) {
            LOG.atWarn()
                    .addKeyValue("from", client)
                    .addKeyValue("limit", limit)
                    .log("Request refused: unfinished requests take a quarter of the heap"
                            + " (PRAETOR_JAVA_OPTIONS=-Xmx… gives more)");
        }
    }

    /** What a refused client reads. */
    String refusal() {
        return "Too many large requests at once: those under way take " + limit
                + " bytes, a quarter of the agent's heap. Try again later.";
    }
}
