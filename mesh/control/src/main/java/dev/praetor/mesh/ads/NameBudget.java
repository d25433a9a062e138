package dev.praetor.mesh.ads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.grpc.Status;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of the resource names and versions that proxies send. Streams that are not authorized yet have a
 * separate allowance. Every stream starts there, so a full allowance evicts its oldest streams instead of rejecting new
 * ones. Thread-safe.
 */
final class NameBudget {

    /** Enough for about 10,000 upstreams. */
    private static final long MAX_STREAM_BYTES = 16 << 20;

    @GuardedBy("this")
    private final Pool authorized;

    @GuardedBy("this")
    private final Pool pending;

    private final HeapPool memory;

    /** A stream that holds names. */
    interface Holder {
        /** Ends the stream. Called on any thread, and must not block. */
        void evict(Status reason);
    }

    private static final class Pool {
        private final SequencedMap<Holder, Long> shares = new LinkedHashMap<>();
        private final long limit;
        private long used;

        Pool(long limit) {
            this.limit = limit;
        }

        void set(Holder holder, long bytes) {
            Long before = bytes == 0 ? shares.remove(holder) : shares.put(holder, bytes);
            used += bytes - (before == null ? 0 : before);
        }
    }

    /** Creates a budget with limits in bytes. A single stream may exceed the limit of the pending ones. */
    NameBudget(long authorizedLimit, long pendingLimit) {
        authorized = new Pool(authorizedLimit);
        pending = new Pool(pendingLimit);
        memory = HeapPool.of(HeapShare.XDS_NAMES, authorizedLimit);
    }

    /** Changes one stream's share. Returns the error with which it must end, or {@code null}. */
    synchronized @Nullable Status resize(Holder holder, boolean isAuthorized, long bytes) {
        if (bytes > MAX_STREAM_BYTES) {
            return exceeded("one xDS stream", MAX_STREAM_BYTES + " bytes");
        }
        authorized.set(holder, isAuthorized ? bytes : 0);
        pending.set(holder, isAuthorized ? 0 : bytes);
        if (authorized.used > authorized.limit) {
            release(holder);
            return exceeded("all xDS streams", authorized.limit + " bytes");
        }
        long growth = authorized.used - memory.reserved();
        if (growth < 0) {
            memory.release(-growth);
        } else if (!memory.tryReserve(growth, bytes)) {
            Status rejection = exceeded("all xDS streams", memory.describeLimit());
            release(holder);
            return rejection;
        }
        while (pending.used > pending.limit && pending.shares.size() > 1) {
            Holder oldest = pending.shares.sequencedKeySet().getFirst();
            release(oldest);
            oldest.evict(exceeded("the xDS streams that are not authorized yet", pending.limit + " bytes"));
        }
        return null;
    }

    synchronized void release(Holder holder) {
        authorized.set(holder, 0);
        pending.set(holder, 0);
        memory.release(memory.reserved() - authorized.used);
    }

    private static Status exceeded(String streams, String limit) {
        return new Status(
                Status.Code.RESOURCE_EXHAUSTED,
                "too many resource names: the subscriptions of " + streams + " may hold " + limit);
    }
}
