package dev.praetor.agent.limit;

import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Accounts for every RPC that an agent sends: counts it in {@code client.rpc}, rejects it if it exceeds
 * {@code limits.rpc_rate}, and shows its response to the observers. Thread-safe.
 */
public final class Calls implements Router {

    /** Gets each successful response before the caller does. Must be thread-safe, and must not block. */
    public interface Observer {
        <Q> void responded(Method<Q, ?> method, Q request, RpcResponse<?> response);
    }

    private final Router delivery;
    private final Supplier<RateLimit> limit;
    private final Metrics metrics;
    private final Clock clock;
    private final Sample sent;
    private final TokenBucket bucket;
    private final List<Observer> observers = new CopyOnWriteArrayList<>();

    public Calls(Router delivery, Supplier<RateLimit> limit, Metrics metrics, Clock clock) {
        this.delivery = delivery;
        this.limit = limit;
        this.metrics = metrics;
        this.clock = clock;
        sent = metrics.counter("client.rpc");
        bucket = new TokenBucket(clock.nanoTime());
    }

    /** Adds an observer, which runs after the earlier ones. Call this before the first RPC. */
    public void observe(Observer observer) {
        observers.add(observer);
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        sent.increment();
        RateLimit current = limit.get();
        if (!current.isUnlimited() && !bucket.tryAcquire(current, clock.nanoTime())) {
            metrics.counter("client.rpc.exceeded").increment();
            return Reply.failed(new RpcException(ErrorCode.RATE_LIMITED, "RPC rate limit exceeded"));
        }
        Reply<RpcResponse<R>> reply = delivery.call(method, request, caller);
        return observers.isEmpty()
                ? reply
                : reply.map(response -> {
                    observers.forEach(observer -> observer.responded(method, request, response));
                    return response;
                });
    }
}
