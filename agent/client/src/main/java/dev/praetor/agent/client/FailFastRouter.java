package dev.praetor.agent.client;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.server.route.ServerClient;

/**
 * A client agent's router for requests that have a fallback if no server responds. It tries two servers, whereas
 * {@link ClientRouter} waits and retries. Thread-safe.
 *
 * @param servers switches to another server after each failed RPC
 */
public record FailFastRouter(ServerClient servers) implements Router {

    private static final int ATTEMPTS = 2;

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return attempt(method, request, ATTEMPTS);
    }

    private <Q, R> Reply<RpcResponse<R>> attempt(Method<Q, R> method, Q request, int attemptsLeft) {
        return servers.call(method, request, Caller.SELF, this).otherwise(cause -> {
            if (!(cause instanceof TryAgainException)) {
                return Reply.failed(cause);
            }
            return attemptsLeft > 1
                    ? attempt(method, request, attemptsLeft - 1)
                    : Reply.failed(RpcException.from(cause));
        });
    }
}
