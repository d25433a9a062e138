package dev.praetor.agent.limit;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;

/**
 * Rate limits a gRPC method. Thread-safe.
 *
 * @param name the method name given to the limiter
 */
public record LimitedMethod(Method method, String name, RpcRateLimiter limiter) implements Method {

    @Override
    public void call(Request request, Responder responder) {
        String refusal = limiter.refusal(name, request.origin().from());
        if (refusal == null) {
            method.call(request, responder);
        } else {
            Code code = refusal.equals(RpcRateLimiter.LATER) ? Code.UNAVAILABLE : Code.RESOURCE_EXHAUSTED;
            responder.end(new Status(code, refusal));
        }
    }
}
