package dev.praetor.agent.http;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.time.Clock;

/** The state shared by all connections of a server. */
record HttpServerContext(
        Dispatcher dispatcher,
        LiveSettings settings,
        ConnectionLimits limits,
        BodyMemory memory,
        Workers workers,
        RequestAuditor auditor,
        Clock clock) {
    /**
     * The body size limit for endpoints without their own, in bytes. A body is copied while it grows and again when it
     * is decoded, so a few large ones would exhaust a small heap.
     */
    static final long MAX_BODY = HeapShare.HTTP_BODY.bytes();

    long bodyLimit(Route route) {
        return route.bodyLimit() == Route.NO_LIMIT ? MAX_BODY : route.bodyLimit();
    }
}
