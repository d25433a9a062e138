package dev.praetor.grpc.http2;

import dev.praetor.grpc.Status;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One connection's part of the {@link PortBudget}. It reserves memory in blocks and counts a response once for all of
 * its calls, so a change that goes out on hundreds of streams rarely takes the budget's lock. Methods return the reason
 * for a rejection, or {@code null} on success. Owned by the connection's event loop.
 */
final class ConnectionMemory {

    /** The estimated size in bytes of an idle connection, with its header tables and TLS session. */
    static final int IDLE = 16 * 1024;

    private static final int BLOCK = 4 * 1024;

    /** The estimated size in bytes of the queue entries for one part of a response. */
    private static final int QUEUED_PART = 128;

    private final PortBudget budget;
    private final String address;
    private final IdentityHashMap<byte[], Queued> responses = new IdentityHashMap<>(4);
    private long used;
    private long reserved;
    private boolean closed;

    /**
     * The most recently used entry. A change is sent to all streams consecutively, so the next lookup usually hits it.
     */
    private @Nullable Queued recent;

    /** A response and the number of its queued parts, across all calls. */
    private static final class Queued {
        private final byte[] response;
        private int parts;

        Queued(byte[] response) {
            this.response = response;
        }
    }

    /** Takes over a connection that {@link PortBudget#connect} has already charged {@link #IDLE} bytes. */
    ConnectionMemory(PortBudget budget, String address) {
        this.budget = budget;
        this.address = address;
    }

    /**
     * Changes the memory charged for an item. Shrinking always succeeds.
     *
     * @param request whether the item is a request rather than a response
     */
    @Nullable
    Status resize(long from, long to, boolean request) {
        long needed = used + to - from;
        if (needed > reserved) {
            Status rejection = budget.reserve(address, roundUp(needed) - reserved, request);
            if (rejection != null) {
                return rejection;
            }
            reserved = roundUp(needed);
        }
        used = needed;
        if (closed || reserved - used > 2 * BLOCK) {
            trim();
        }
        return null;
    }

    private static long roundUp(long bytes) {
        return Math.ceilDiv(bytes, BLOCK) * BLOCK;
    }

    private void trim() {
        budget.release(address, reserved - roundUp(used));
        reserved = roundUp(used);
    }

    /** Charges a response that is queued as several parts. Each part must be released. */
    @Nullable
    Status retain(byte[] response, int parts) {
        long overhead = (long) parts * QUEUED_PART;
        Status rejection = resize(0, overhead, false);
        if (rejection != null) {
            return rejection;
        }
        Queued queued = find(response);
        if (queued == null) {
            rejection = budget.retain(address, response);
            if (rejection != null) {
                resize(overhead, 0, false);
                return rejection;
            }
            queued = new Queued(response);
            responses.put(response, queued);
        }
        queued.parts += parts;
        return null;
    }

    /** Releases one part of a response. */
    void release(byte[] response) {
        resize(QUEUED_PART, 0, false);
        Queued queued = find(response);
        if (queued != null && --queued.parts == 0) {
            responses.remove(response);
            recent = null;
            budget.release(address, response);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Shared responses are the same array.
    private @Nullable Queued find(byte[] response) {
        if (recent == null || recent.response != response) {
            recent = responses.get(response);
        }
        return recent;
    }

    /** Releases the connection's own memory. Its calls release theirs as they finish. */
    void close() {
        closed = true;
        trim();
        budget.disconnect(address, IDLE);
    }
}
