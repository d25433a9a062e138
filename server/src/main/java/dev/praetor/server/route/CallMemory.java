package dev.praetor.server.route;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.filter.FilterSize;
import dev.praetor.model.request.QueryOptions;
import java.util.concurrent.atomic.AtomicLong;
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

    private final HeapPool budget;

    CallMemory(long limit) {
        this.budget = HeapPool.of(HeapShare.RPC_CALLS, limit);
    }

    /**
     * Starts a call and counts its request until the call completes or is cancelled.
     *
     * @param decoded the estimated size of the decoded request, in bytes
     * @param options {@code null} if the request is not a read
     * @throws MemoryLimitException if the limit would be exceeded
     */
    <R> Reply<R> run(long decoded, @Nullable QueryOptions options, Supplier<Reply<R>> call) {
        long bytes = decoded + (options == null ? 0 : FilterSize.of(options.filter()));
        if (bytes < SMALL && (options == null || options.minQueryIndex() == 0)) {
            return call.get();
        }
        if (!(bytes < SMALL ? budget.tryReserve(bytes, bytes) : budget.tryReserve(bytes))) {
            // Consul agents match the start of this message to decide to retry.
            throw MemoryLimitException.exhausted("rate limit exceeded, try again later or against a different server: "
                    + "requests in progress use the limit of " + budget.describeLimit());
        }
        AtomicLong held = new AtomicLong(bytes);
        Runnable release = () -> budget.release(held.getAndSet(0));
        Reply<R> running = start(call);
        PendingReply<R> reply = new PendingReply<>(() -> {
            running.cancel();
            release.run();
        });
        running.whenDone(outcome -> {
            release.run();
            reply.complete(outcome);
        });
        return reply;
    }

    private static <R> Reply<R> start(Supplier<Reply<R>> call) {
        try {
            return call.get();
        } catch (RuntimeException failure) {
            return Reply.failed(failure);
        }
    }
}
