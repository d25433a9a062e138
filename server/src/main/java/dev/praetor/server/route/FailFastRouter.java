package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;

/**
 * A client agent's router for requests that have a fallback if no server responds. It tries two servers, whereas
 * {@link ClientRouter} waits and retries. Thread-safe.
 *
 * @param servers switches to another server after each failed RPC
 * @param times the RPC timeouts
 */
public record FailFastRouter(ServerClient servers, CallTimes times) implements Router {

    private static final int ATTEMPTS = 2;

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return attempt(method, request, ATTEMPTS);
    }

    private <Q, R> Reply<RpcResponse<R>> attempt(Method<Q, R> method, Q request, int attemptsLeft) {
        QueryOptions options = method.routing().optionsOf(request);
        return servers.call(method, request, options != null, times.of(options)).otherwise(cause -> {
            if (!(cause instanceof TryAgainException)) {
                return Reply.failed(cause);
            }
            return attemptsLeft > 1
                    ? attempt(method, request, attemptsLeft - 1)
                    : Reply.failed(RpcException.from(cause));
        });
    }
}
