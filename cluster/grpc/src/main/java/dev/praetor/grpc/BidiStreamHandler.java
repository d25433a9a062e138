package dev.praetor.grpc;

import java.util.function.Consumer;

/** Handles a bidirectional streaming method. */
@FunctionalInterface
public interface BidiStreamHandler {

    /**
     * Starts a call. Unless it has already ended, the call ends with OK when the client half-closes.
     *
     * @param request the metadata and origin of the call; its message is empty
     * @return receives each request message on the connection's event loop; must not block
     */
    Consumer<byte[]> begin(Request request, Responder responder);
}
