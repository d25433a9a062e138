package dev.praetor.grpc;

/** Handles a unary or server-streaming method. */
@FunctionalInterface
public interface Method {

    /**
     * Handles a request by sending any number of messages and then a status. Called on the connection's event loop, so
     * it must not block.
     */
    void call(Request request, Responder responder);
}
