package dev.praetor.mesh.ads;

import dev.praetor.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Bounds the memory of the resource names and versions that proxies send. Thread-safe. */
final class NameBudget {

    /** Enough for about 10,000 upstreams. */
    private static final long MAX_STREAM_BYTES = 16 << 20;

    private final long limit;
    private long used;

    NameBudget(long limit) {
        this.limit = limit;
    }

    /** Changes one stream's share. Returns the error if it does not fit, or {@code null}. */
    synchronized @Nullable Status resize(long from, long to) {
        if (to > MAX_STREAM_BYTES) {
            return exceeded("one xDS stream", MAX_STREAM_BYTES);
        }
        if (used + to - from > limit) {
            return exceeded("all xDS streams", limit);
        }
        used += to - from;
        return null;
    }

    private static Status exceeded(String streams, long bytes) {
        return new Status(
                Status.Code.RESOURCE_EXHAUSTED,
                "too many resource names: the subscriptions of " + streams + " may hold " + bytes + " bytes");
    }
}
