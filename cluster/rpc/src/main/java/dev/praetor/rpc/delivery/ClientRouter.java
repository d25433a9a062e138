package dev.praetor.rpc.delivery;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.select.ServerHealth;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends every RPC to a datacenter's selected server. An RPC that failed without side effects is retried
 * until {@code limits.rpc_hold_timeout} expires (wire-rpc.md 4.1). Thread-safe.
 *
 * @param hold created by {@link LeaderHold#ofClient} and closed by its creator
 */
public record ClientRouter(ServerClient servers, LeaderHold hold) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return hold.call(false, () -> servers.call(method, request, caller, this));
    }

    /**
     * Returns a router that rides out one server's failure, but does not wait for the end of an outage. It suits token lookups,
     * which have the down policy, and requests for another datacenter.
     */
    public Router untilOutage(ServerHealth health, Clock clock) {
        return new UntilOutage(servers, hold, health, clock);
    }

    private record UntilOutage(ServerClient servers, LeaderHold hold, ServerHealth health, Clock clock)
            implements Router {

        @Override
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            // Counts the first attempt too, which a server may have held for as long.
            long deadline = clock.nanoTime() + hold.timeout().toNanos();
            Function<Throwable, Reply<RpcResponse<R>>> giveUp = cause -> Reply.failed(
                    cause instanceof TryAgainException && (health.isDown() || clock.nanoTime() - deadline >= 0)
                            ? RpcException.from(cause)
                            : cause);
            Supplier<Reply<RpcResponse<R>>> send = () -> hold.call(
                    false, () -> servers.call(method, request, caller, this).otherwise(giveUp));
            QueryOptions options = method.routing().optionsOf(request);
            if (options != null && !options.allowStale() && health.isLeaderless()) {
                return Reply.failed(new RpcException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER));
            }
            return options == null || options.minQueryIndex() != 0
                    ? send.get()
                    : health.failIfSilent(send).otherwise(ServerClient::abandoned);
        }
    }
}
