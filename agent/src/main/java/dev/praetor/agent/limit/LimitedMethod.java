package dev.praetor.agent.limit;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.registry.PublicMethods;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.protocol.RateClass;
import java.util.Map;

/**
 * Rate limits a gRPC method. Thread-safe.
 *
 * @param name identifies the method in logs and metrics
 */
public record LimitedMethod(Method method, String name, RateClass rateClass, RpcRateLimiter limiter) implements Method {

    private static final Map<String, RateClass> GRPC = Map.of(
            ServerMethods.SUBSCRIBE, RateClass.READ,
            PublicMethods.DNS_QUERY, RateClass.READ,
            PublicMethods.WATCH_SERVERS, RateClass.READ,
            PublicMethods.DATAPLANE_FEATURES, RateClass.READ,
            PublicMethods.DATAPLANE_BOOTSTRAP, RateClass.READ,
            PublicMethods.WATCH_ROOTS, RateClass.READ,
            PublicMethods.SIGN, RateClass.WRITE,
            PublicMethods.LOGIN, RateClass.WRITE,
            PublicMethods.LOGOUT, RateClass.WRITE);

    public LimitedMethod(Method method, String name, RpcRateLimiter limiter) {
        this(method, name, GRPC.getOrDefault(name, RateClass.EXEMPT), limiter);
    }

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
