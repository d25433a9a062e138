package dev.praetor.agent.limit;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RateClass;
import dev.praetor.protocol.RpcException;

/**
 * Rate limits a gRPC method. Thread-safe.
 *
 * @param name identifies the method in logs and metrics
 */
public record LimitedMethod(Method method, String name, RateClass rateClass, RpcRateLimiter limiter) implements Method {

    @Override
    public void call(Request request, Responder responder) {
        RpcException error = limiter.check(name, rateClass, request.origin().from());
        if (error == null) {
            method.call(request, responder);
        } else {
            Code code = error.code() == ErrorCode.LEADER_RATE_LIMITED ? Code.UNAVAILABLE : Code.RESOURCE_EXHAUSTED;
            responder.end(new Status(code, String.valueOf(error.getMessage())));
        }
    }
}
