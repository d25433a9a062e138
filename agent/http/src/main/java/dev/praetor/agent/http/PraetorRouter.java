package dev.praetor.agent.http;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;

/** Calls Praetor-only RPC methods. Reports a 501 if the servers are Consul's or too old to have the method. */
public record PraetorRouter(Router router) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return router.call(method, request, caller)
                .otherwise(cause -> Reply.failed(isUnknownMethod(cause) ? unsupported(method) : cause));
    }

    public static boolean isUnknownMethod(Throwable cause) {
        return ErrorCode.of(cause) == ErrorCode.UNKNOWN_METHOD;
    }

    private static HttpError unsupported(Method<?, ?> method) {
        return new HttpError(
                501,
                "The servers of this datacenter do not support " + method.name() + "; it requires Praetor servers"
                        + (method.feature().isGated()
                                ? " with the feature " + method.feature().name()
                                : ""));
    }
}
