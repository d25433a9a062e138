package dev.praetor.grpc;

/** Receives the responses to an outgoing call, on the connection's event loop. */
public interface ResponseListener {

    /** Called for each message. The listener owns the array. */
    void message(byte[] message);

    /** Called exactly once, after all messages, when the call ends for any reason. */
    void ended(Status status);
}
