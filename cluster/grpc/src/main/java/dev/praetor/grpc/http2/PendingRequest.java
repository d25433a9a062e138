package dev.praetor.grpc.http2;

import dev.praetor.grpc.Methods;

/** A request whose headers have been accepted and whose messages are still arriving. */
record PendingRequest(Methods.Entry method, RequestHeaders headers, MessageBuffer buffer) {

    PendingRequest(Methods.Entry method, RequestHeaders headers) {
        this(
                method,
                headers,
                new MessageBuffer(method.maxRequestBytes(), headers.metadata().getOrDefault("grpc-encoding", "")));
    }
}
