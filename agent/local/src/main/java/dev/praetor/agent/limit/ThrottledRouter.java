package dev.praetor.agent.limit;

import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.util.function.Supplier;

/** Rejects the RPCs of this agent that exceed {@code limits.rpc_rate}, before they are sent. Thread-safe. */
public final class ThrottledRouter implements Router {

    private final Router router;
    private final Supplier<RateLimit> limit;
    private final Metrics metrics;
    private final Clock clock;
    private final TokenBucket bucket;

    public ThrottledRouter(Router router, Supplier<RateLimit> limit, Metrics metrics, Clock clock) {
        this.router = router;
        this.limit = limit;
        this.metrics = metrics;
        this.clock = clock;
        this.bucket = new TokenBucket(clock.nanoTime());
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        RateLimit current = limit.get();
        if (current.isUnlimited() || bucket.tryAcquire(current, clock.nanoTime())) {
            return router.call(method, request, caller);
        }
        metrics.counter("client.rpc.exceeded").increment();
        return Reply.failed(new RpcException(ErrorCode.RATE_LIMITED, "RPC rate limit exceeded"));
    }
}
