package dev.praetor.grpc;

import java.util.Map;

/** Receives the responses to an outgoing call, on the connection's event loop. */
public interface ResponseListener {

    /** Called with the response's headers, before the first message. */
    default void metadata(Map<String, String> headers) {}

    /** Called for each message. The listener owns the array. */
    void message(byte[] message);

    /** Called exactly once, after all messages, when the call ends for any reason. */
    void ended(Status status);
}
