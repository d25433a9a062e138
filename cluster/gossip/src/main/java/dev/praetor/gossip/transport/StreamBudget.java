package dev.praetor.gossip.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of inbound streams and the bytes they buffer, so that peers cannot exhaust the heap. Thread-safe.
 */
final class StreamBudget {

    /** Higher than memberlist's limit on concurrent push/pulls, so that memberlist reports that limit itself. */
    private static final int MAX_STREAMS = 512;

    private final HeapPool memory = HeapPool.of(HeapShare.GOSSIP_STREAMS);

    @GuardedBy("this")
    private int streams;

    /** One stream's share of the budget. */
    final class Share {

        @GuardedBy("StreamBudget.this")
        private long held;

        @GuardedBy("StreamBudget.this")
        private boolean ended;

        /** Reserves more bytes. Returns false if the budget is exhausted. */
        boolean reserve(long more) {
            synchronized (StreamBudget.this) {
                if (ended || !memory.tryReserve(more, held + more)) {
                    return false;
                }
                held += more;
                return true;
            }
        }

        /** Releases the share. Idempotent. */
        void release() {
            synchronized (StreamBudget.this) {
                if (!ended) {
                    ended = true;
                    memory.release(held);
                    streams--;
                }
            }
        }
    }

    /** Admits another stream, or returns {@code null} if there are too many. */
    synchronized @Nullable Share open() {
        if (streams >= MAX_STREAMS) {
            return null;
        }
        streams++;
        return new Share();
    }
}
