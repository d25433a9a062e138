package dev.praetor.agent.limit;

import dev.praetor.agent.config.RequestLimits;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.Clock;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RateClass;
import dev.praetor.protocol.RpcException;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@code limits.request_limits} to calls to a server from any source, with separate limits for reads and
 * writes. Emits the {@code rpc.rate_limit.exceeded} metric. Thread-safe.
 */
public final class RpcRateLimiter {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.rpc-rate-limit");

    private static final int BURST_SECONDS = 10;

    private static final String RETRY_ELSEWHERE = "rate limit exceeded, try again later or against a different server";
    private static final String RETRY_LATER =
            "rate limit exceeded for operation that can only be performed by the leader, try again later";

    private final Supplier<RequestLimits> configured;
    private final BooleanSupplier leading;
    private final Metrics metrics;
    private final Clock clock;
    private volatile Buckets buckets;

    private record Buckets(RequestLimits limits, TokenBucket reads, TokenBucket writes) {}

    /**
     * @param configured supplies the current limits, which can change on reload
     * @param leading whether this server is the leader, in which case a write cannot be retried on another server
     */
    public RpcRateLimiter(Supplier<RequestLimits> configured, BooleanSupplier leading, Metrics metrics, Clock clock) {
        this.configured = configured;
        this.leading = leading;
        this.metrics = metrics;
        this.clock = clock;
        this.buckets = newBuckets(configured.get());
    }

    private Buckets newBuckets(RequestLimits limits) {
        long now = clock.nanoTime();
        return new Buckets(limits, new TokenBucket(now), new TokenBucket(now));
    }

    /**
     * Counts a call against its rate limit.
     *
     * @param method the method name, such as {@code KVS.Apply}
     * @param source the client's address
     * @return the error if the call is rejected, or {@code null} if it is allowed
     */
    @Nullable
    RpcException check(String method, RateClass rateClass, String source) {
        RequestLimits limits = configured.get();
        if (limits.mode() == RequestLimits.Mode.DISABLED || rateClass == RateClass.EXEMPT) {
            return null;
        }
        boolean writes = rateClass == RateClass.WRITE;
        Buckets current = current(limits);
        double rate = writes ? limits.writeRate() : limits.readRate();
        // As in Consul, a rate below 1 allows nothing.
        RateLimit limit = new RateLimit(rate, (long) (Math.floor(rate) * BURST_SECONDS));
        if ((writes ? current.writes() : current.reads()).tryAcquire(limit, clock.nanoTime())) {
            return null;
        }
        boolean enforced = limits.mode() == RequestLimits.Mode.ENFORCING;
        reportExceeded(method, source, writes ? "global/write" : "global/read", limits.mode(), enforced);
        if (!enforced) {
            return null;
        }
        return writes && leading.getAsBoolean()
                ? new RpcException(ErrorCode.LEADER_RATE_LIMITED, RETRY_LATER)
                : new RpcException(ErrorCode.RATE_LIMITED, RETRY_ELSEWHERE);
    }

    private Buckets current(RequestLimits limits) {
        Buckets existing = buckets;
        if (existing.limits().equals(limits)) {
            return existing;
        }
        synchronized (this) {
            if (!buckets.limits().equals(limits)) {
                buckets = newBuckets(limits);
            }
            return buckets;
        }
    }

    private void reportExceeded(String method, String source, String type, RequestLimits.Mode mode, boolean enforced) {
        metrics.counter(
                        "rpc.rate_limit.exceeded",
                        new Label("limit_type", type),
                        new Label("op", method),
                        new Label("mode", mode.name().toLowerCase(Locale.ROOT)))
                .increment();
        LOG.atDebug()
                .addKeyValue("rpc", method)
                .addKeyValue("source_addr", source)
                .addKeyValue("limit_type", type)
                .addKeyValue("limit_enforced", enforced)
                .log("RPC exceeded allowed rate limit");
    }
}
