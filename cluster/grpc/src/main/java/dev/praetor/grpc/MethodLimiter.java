package dev.praetor.grpc;

import dev.praetor.protocol.RateClass;

/** Applies a server's rate limits to a gRPC method. */
@FunctionalInterface
public interface MethodLimiter {

    /** Limits nothing. */
    MethodLimiter NONE = (_, _, method) -> method;

    Method apply(String name, RateClass rateClass, Method method);
}
