package dev.praetor.grpc;

import java.util.function.Consumer;

/** Handles a bidirectional streaming method. */
@FunctionalInterface
public interface BidiStreamHandler {

    /**
     * Starts a call. Unless it has already ended, the call ends with OK when the client half-closes.
     *
     * @return receives each request message on the connection's event loop; must not block
     */
    Consumer<byte[]> begin(Responder responder);
}
