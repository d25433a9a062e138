package dev.praetor.server.route;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.DestinationSlots;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.filter.FilterSize;
import dev.praetor.model.request.QueryOptions;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of all RPC requests that are being handled or parked as blocking queries. Small requests that do
 * not block are not counted, so they are still served when the limit is reached. Thread-safe.
 */
final class CallMemory {

    /**
     * Requests with an estimate below this many bytes count only if they block. A heartbeat or check update must stay
     * below it, and an output of the default maximum size is estimated at 16 KiB by itself.
     */
    private static final int SMALL = 32 * 1024;

    /** The estimated size of a forwarded call's stream and callbacks. */
    private static final int FORWARDING_BYTES = 1024;

    /** Consul agents match the start of an error to decide to retry. */
    private static final String RETRY = "rate limit exceeded, try again later or against a different server: ";

    private final HeapPool budget;
    private final DestinationSlots forwarded;

    CallMemory(long limit) {
        this.budget = HeapPool.of(HeapShare.RPC_CALLS, limit);
        // A quarter stays free for local calls, however many datacenters are silent.
        this.forwarded = new DestinationSlots(limit - limit / 4);
    }

    /**
     * Starts a call and counts its request until the call completes or is cancelled.
     *
     * @param decoded the estimated size of the decoded request, in bytes
     * @param options {@code null} if the request is not a read
     * @throws MemoryLimitException if the limit would be exceeded
     */
    <R> Reply<R> run(long decoded, @Nullable QueryOptions options, Supplier<Reply<R>> call) {
        long bytes = size(decoded, options);
        if (bytes < SMALL && !isBlocking(options)) {
            return call.get();
        }
        if (!(bytes < SMALL ? budget.tryReserve(bytes, bytes) : budget.tryReserve(bytes))) {
            throw MemoryLimitException.exhausted(
                    RETRY + "requests in progress use the limit of " + budget.describeLimit());
        }
        return Reply.defer(call).whenEnded(() -> budget.release(bytes));
    }

    /**
     * Like {@link #run}, for a call to another datacenter. That call may wait for long even if it is small and does not
     * block, so it always counts against the datacenter's share. Blocking queries have a share of their own.
     */
    <R> Reply<R> forward(String datacenter, long decoded, @Nullable QueryOptions options, Supplier<Reply<R>> call) {
        return forwarded.run(
                List.of(datacenter, isBlocking(options)),
                size(decoded, options) + FORWARDING_BYTES,
                () -> run(decoded, options, call),
                () -> MemoryLimitException.exhausted(
                        RETRY + "too many requests are waiting for datacenter " + GoQuote.quote(datacenter)));
    }

    private static long size(long decoded, @Nullable QueryOptions options) {
        return decoded + (options == null ? 0 : FilterSize.of(options.filter()));
    }

    private static boolean isBlocking(@Nullable QueryOptions options) {
        return options != null && options.minQueryIndex() != 0;
    }
}
