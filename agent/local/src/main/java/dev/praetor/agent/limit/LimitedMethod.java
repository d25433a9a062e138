package dev.praetor.agent.limit;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.protocol.RateClass;

/**
 * Rate limits a gRPC method. Thread-safe.
 *
 * @param name identifies the method in logs and metrics
 */
public record LimitedMethod(Method method, String name, RateClass rateClass, RpcRateLimiter limiter) implements Method {

    @Override
    public void call(Request request, Responder responder) {
        String error = limiter.check(name, rateClass, request.origin().from());
        if (error == null) {
            method.call(request, responder);
        } else {
            Code code = error.equals(RpcRateLimiter.RETRY_LATER) ? Code.UNAVAILABLE : Code.RESOURCE_EXHAUSTED;
            responder.end(new Status(code, error));
        }
    }
}
