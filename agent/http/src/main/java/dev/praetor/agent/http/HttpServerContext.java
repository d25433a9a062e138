package dev.praetor.agent.http;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.time.Clock;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The state shared by all connections of a server.
 *
 * @param waitingStreams counts the HTTP/2 streams of blocking queries, apart from the other {@code streams}, so that a
 *     client's watches cannot lock out its heartbeats
 * @param draining set once the server finishes its last requests
 */
record HttpServerContext(
        Dispatcher dispatcher,
        LiveSettings settings,
        ClientLimit connections,
        ClientLimit streams,
        ClientLimit waitingStreams,
        HalfClosedConnections halfClosed,
        BodyMemory memory,
        Workers workers,
        RequestAuditor auditor,
        Clock clock,
        AtomicBoolean draining) {
    /**
     * The highest body size limit for endpoints without their own, in bytes. A body is copied while it grows and again
     * when it is decoded, so a few large ones would exhaust a small heap.
     */
    static final long MAX_BODY = HeapShare.HTTP_BODY.bytes();

    static HttpServerContext of(
            Dispatcher dispatcher, LiveSettings settings, BodyMemory memory, RequestAuditor auditor, Clock clock) {
        return new HttpServerContext(
                dispatcher,
                settings,
                new ClientLimit(() -> settings.get().maxConnectionsPerClient()),
                new ClientLimit(() -> settings.get().maxStreamsPerClient()),
                new ClientLimit(() -> settings.get().maxStreamsPerClient()),
                new HalfClosedConnections(),
                memory,
                new Workers(),
                auditor,
                clock,
                new AtomicBoolean());
    }

    long bodyLimit(Route route) {
        return route.bodyLimit() == Route.NO_LIMIT
                ? Math.min(settings.get().maxBodyBytes(), MAX_BODY)
                : route.bodyLimit();
    }

    /** Returns the response to a body that exceeds the limit of an endpoint without its own. */
    Response tooLarge(long length) {
        long configured = settings.get().maxBodyBytes();
        String remedy = configured <= MAX_BODY
                ? "Set limits.http_max_request_body_size to raise the limit."
                : "The heap is too small for more; " + HeapShare.REMEDY + ".";
        return Response.text(
                413,
                "Request body(" + length + " bytes) too large, max size: " + Math.min(configured, MAX_BODY) + " bytes. "
                        + remedy);
    }
}
