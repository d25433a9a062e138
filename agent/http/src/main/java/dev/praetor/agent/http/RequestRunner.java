package dev.praetor.agent.http;

import java.net.InetSocketAddress;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes one request at a time from its head to its response: audit log, routing, body limit, memory and handler. An
 * HTTP/1.x connection has one runner, and so does each HTTP/2 stream, so both protocols follow the same rules. Confined
 * to the connection's event loop.
 */
final class RequestRunner {
    private static final byte[] NO_BYTES = {};

    private final HttpServerContext server;
    private final LoopContext loop;
    private final InetSocketAddress remote;
    private final Transport transport;

    /** The request whose body is being collected. */
    private @Nullable Routed collecting;
    /** The request whose handler is running. */
    private @Nullable Exchange exchange;
    /** The estimated size of the last started request's head, in bytes. */
    private long headSize;

    /** The memory of that request's decoded body; {@code null} if it has no body. */
    private BodyMemory.@Nullable Reservation decodeReservation;

    /** The request body being streamed to a handler. */
    private @Nullable BodyInput streamedBody;
    /** Whether a streamed request body was incomplete or malformed. No request can follow it. */
    private boolean bodyBroken;

    /** Receives the status of the request in progress, if it is audited. */
    private @Nullable IntConsumer audit;

    /** The protocol's part. Whenever it sends a response, it calls {@link #completeAudit}. */
    interface Transport {
        /** Starts collecting the body for {@link #bodyEnded}, or calls {@link #bodyTooLarge} if it exceeds the limit. */
        void collectBody(RequestHead head, long limit);

        /** Starts adding the body to {@code body}. Returns false if it has rejected the request instead. */
        boolean streamBody(RequestHead head, BodyInput body);

        /** Resumes reading because the streamed body has room again. Thread-safe. */
        void resumeBody();

        /** Sets the memory that the request holds, in bytes. Returns false if that exceeds the limit. */
        boolean hold(long bytes);

        /** Like {@link #hold}, for a blocking query. Returns the rejection, or {@code null} if the query may start. */
        @Nullable
        Response holdWaiting(long bytes);

        /** Responds to a request whose body is not needed. */
        void respondEarly(RequestHead head, EncodedResponse response);

        /** Responds to a request that could not be received or started. No request can follow it. */
        void respondWithFailure(RequestHead head, EncodedResponse response);

        /**
         * Sends the handler's response.
         *
         * @param bodyRead whether the whole request body was received
         */
        void respond(Exchange done, EncodedResponse response, boolean bodyRead);
    }

    private record Routed(RequestHead head, Route route, QueryString parameters) {}

    RequestRunner(HttpServerContext server, LoopContext loop, InetSocketAddress remote, Transport transport) {
        this.server = server;
        this.loop = loop;
        this.remote = remote;
        this.transport = transport;
    }

    /** Returns the request whose handler is running, or {@code null}. */
    @Nullable
    HttpRequest running() {
        return exchange == null ? null : exchange.request();
    }

    long headSize() {
        return headSize;
    }

    /** Whether a body is being streamed and its handler can take more. If it cannot, the transport is resumed later. */
    boolean acceptsStreamedBody() {
        return streamedBody != null && streamedBody.hasRoom();
    }

    /** Audits a request. The next response completes the record, or else {@link #cancel}. */
    void beginAudit(RequestHead head) {
        AuditedRequest request = server.auditor().covers(head.method())
                ? AuditedRequest.of(head, remote, server.dispatcher().routes())
                : null;
        audit = request == null ? null : server.auditor().begin(request);
    }

    void completeAudit(int status) {
        if (audit != null) {
            audit.accept(status);
            audit = null;
        }
    }

    void begin(RequestHead head) {
        beginAudit(head);
        switch (server.dispatcher().decide(head, remote)) {
            case RoutingDecision.Immediate done -> transport.respondEarly(head, done.response());
            case RoutingDecision.Served served -> expectBody(new Routed(head, served.route(), served.parameters()));
        }
    }

    private void expectBody(Routed request) {
        RequestHead head = request.head();
        long limit = server.bodyLimit(request.route());
        if (!head.hasBody()) {
            serve(request, NO_BYTES, 0);
        } else if (request.route().streamsBody()) {
            serveStreaming(request);
        } else if (head.contentLength() > limit) {
            serveTooLarge(request, head.contentLength());
        } else {
            collecting = request;
            transport.collectBody(head, limit);
        }
    }

    private void serveStreaming(Routed request) {
        BodyInput body = new BodyInput(transport::resumeBody);
        if (transport.streamBody(request.head(), body)) {
            streamedBody = body;
            start(new HttpRequest(
                    request.head(), request.route(), request.parameters(), NO_BYTES, 0, remote, body, _ -> {}));
        }
    }

    /**
     * Handles the end of a body.
     *
     * @param collected the body, or nothing if it was streamed or discarded
     */
    void bodyEnded(byte[] collected) {
        if (streamedBody != null) {
            streamedBody.end();
            streamedBody = null;
        }
        Routed request = takeCollecting();
        if (request != null) {
            serve(request, collected, collected.length);
        }
    }

    void bodyTooLarge(long length) {
        Routed request = takeCollecting();
        if (request != null) {
            serveTooLarge(request, length);
        }
        abortStreamedBody("http: request body too large");
    }

    /** A route with its own limit rejects the body; otherwise the server does. */
    private void serveTooLarge(Routed request, long length) {
        if (request.route().bodyLimit() == Route.NO_LIMIT) {
            fail(request.head(), server.tooLarge(length));
        } else {
            serve(request, NO_BYTES, length);
        }
    }

    private @Nullable Routed takeCollecting() {
        Routed request = collecting;
        collecting = null;
        return request;
    }

    /** Makes the handler's reads fail. Returns false if no body is being streamed. */
    boolean abortStreamedBody(String reason) {
        if (streamedBody == null) {
            return false;
        }
        streamedBody.fail(reason);
        streamedBody = null;
        bodyBroken = true;
        return true;
    }

    /** Rejects a request whose handler has not started. */
    void fail(RequestHead head, Response response) {
        collecting = null;
        transport.respondWithFailure(head, EncodedResponse.of(response, EncodedResponse.Scope.ENDPOINT));
    }

    /** Calls the handler, which may respond immediately or later. */
    private void serve(Routed request, byte[] body, long length) {
        BodyMemory.Reservation reservation =
                body.length == 0 ? null : server.memory().reservation(remote);
        decodeReservation = reservation;
        start(new HttpRequest(
                request.head(),
                request.route(),
                request.parameters(),
                body,
                length,
                remote,
                null,
                reservation == null ? _ -> {} : reservation));
    }

    private void start(HttpRequest request) {
        headSize = request.headSize();
        long bytes = headSize + request.body().length;
        Response rejection = request.isBlockingQuery() ? transport.holdWaiting(bytes) : hold(bytes);
        if (rejection != null) {
            abortStreamedBody("rejected");
            fail(request.head(), rejection);
            return;
        }
        run(server.draining().get() && request.isBlockingQuery() ? request.withoutWaiting() : request);
    }

    private void run(HttpRequest request) {
        Exchange started = new Exchange(this, loop, server, request);
        exchange = started;
        started.start();
    }

    /** Makes a blocking query respond with the current result, as if its wait time had ended. */
    void endWait() {
        Exchange waiting = exchange;
        if (waiting != null && waiting.request().isBlockingQuery()) {
            exchange = null;
            waiting.cancel();
            run(waiting.request().withoutWaiting());
        }
    }

    /** Whether a request has begun and its handler has not responded. */
    boolean isBusy() {
        return exchange != null || collecting != null;
    }

    private @Nullable Response hold(long bytes) {
        return transport.hold(bytes) ? null : Response.text(503, server.memory().rejection());
    }

    /** Sends the handler's response, unless the request was canceled. */
    void responded(Exchange done, EncodedResponse response) {
        if (exchange != done) {
            return;
        }
        exchange = null;
        releaseDecoded();
        abortStreamedBody("answered");
        HttpRequest request = done.request();
        transport.respond(done, response, request.bodyLength() == request.body().length && !bodyBroken);
    }

    /** Cancels the request in progress, because its connection or stream has closed. */
    void cancel() {
        Exchange pending = exchange;
        exchange = null;
        collecting = null;
        completeAudit(RequestAuditor.CLIENT_CLOSED);
        abortStreamedBody("unexpected EOF");
        if (pending != null) {
            pending.cancel();
        }
        releaseDecoded();
    }

    private void releaseDecoded() {
        if (decodeReservation != null) {
            decodeReservation.release();
            decodeReservation = null;
        }
    }
}
