package dev.praetor.rpc.delivery;

import dev.praetor.base.memory.BoundedCache;
import dev.praetor.model.request.CatalogResponse;
import dev.praetor.protocol.CachedEncodings;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Caches catalog responses from other servers. The same response arrives repeatedly while nothing changes, so it is
 * stored in decoded form, with its client encodings. Thread-safe.
 *
 * <p>A response is stored only after it has arrived several times. Most never do: the service changes first, or a
 * follower's response differs in its time of last contact. Storing those would keep the cache full, which takes
 * more memory than the rest of a client agent's heap.
 *
 * <p>The cache cannot tell when a stored response is outdated, so it is emptied after a number of misses. A response that
 * is still current has kept its count, and is stored again on its next arrival.
 */
final class DecodedResponseCache {

    /** Counts wire bytes; the cached objects take several times as much. */
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    /**
     * Bounds the small responses, whose encodings can take far more than their wire bytes. For example, all names that do
     * not exist share one empty response for each index, and each name adds its own DNS response to it.
     */
    static final int MAX_RESPONSES = 1024;

    /** The number of times that a response must arrive before it is stored. */
    static final int POPULAR_ARRIVALS = 8;

    private static final int COUNTERS = 4096;

    /**
     * Each slot has a response's hash in its upper half, and the number of its arrivals in the lower. Most clients never
     * read the catalog, so it is created on first use. A race only loses a count.
     */
    private volatile @Nullable AtomicLongArray arrivals;

    private final BoundedCache<Received, RpcResponse<?>> replies = new BoundedCache<>(MAX_RESPONSES, MAX_BYTES);

    private final AtomicInteger misses = new AtomicInteger();
    private final int maxMisses;

    DecodedResponseCache() {
        this(MAX_RESPONSES);
    }

    /** @param maxMisses the number of unpopular responses after which the cache is emptied */
    DecodedResponseCache(int maxMisses) {
        this.maxMisses = maxMisses;
    }

    /** The raw response to a method. */
    private record Received(String method, byte[] body, int hash) {

        Received(String method, byte[] body) {
            this(method, body, Arrays.hashCode(body));
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Received reply
                    && hash == reply.hash
                    && method.equals(reply.method)
                    && Arrays.equals(body, reply.body);
        }
    }

    /**
     * @throws dev.praetor.model.wire.MsgpackException if the bytes are not a valid response to the method
     */
    <R> RpcResponse<R> read(Method<?, R> method, byte[] body) {
        if (IndexEnvelope.isWrapped(body)) {
            return IndexEnvelope.unwrap(body, method.replyCodec());
        }
        if (!(method.replyCodec().zero() instanceof CatalogResponse) || body.length > MAX_BYTES / 4) {
            return new RpcResponse<>(CallBodies.decode(body, method.replyCodec()), Encodings.NONE);
        }
        Received received = new Received(method.name(), body);
        RpcResponse<R> cached = find(received);
        if (cached != null) {
            return cached;
        }
        RpcResponse<R> created = new RpcResponse<>(CallBodies.decode(body, method.replyCodec()), new CachedEncodings());
        if (countArrival(received.hash()) >= POPULAR_ARRIVALS) {
            replies.put(received, created, body.length);
        } else if (misses.incrementAndGet() % maxMisses == 0) {
            replies.keys().forEach(replies::remove);
        }
        return created;
    }

    /** Returns the number of arrivals so far. It starts again when another response takes the slot. */
    private int countArrival(int hash) {
        AtomicLongArray slots = arrivals;
        if (slots == null) {
            slots = new AtomicLongArray(COUNTERS);
            arrivals = slots;
        }
        return (int) slots.updateAndGet(
                Math.floorMod(hash, COUNTERS), slot -> (int) (slot >> 32) == hash ? slot + 1 : ((long) hash << 32) + 1);
    }

    /** The cast is safe because the method in the key determines the response type. */
    @SuppressWarnings("unchecked")
    private <R> @Nullable RpcResponse<R> find(Received received) {
        return (RpcResponse<R>) replies.get(received);
    }
}
