package dev.praetor.grpc;

import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Sends the response to one call. Methods can be called from any thread; they take effect in order on the connection's
 * event loop. They do nothing once either side has ended the call.
 */
public interface Responder {

    /** Returns the connection's event loop, which all of its calls share. */
    Executor loop();

    /**
     * Sends messages. If the client is over its memory limit, the call ends with {@code RESOURCE_EXHAUSTED} instead.
     *
     * @param messages framed as by {@link dev.praetor.base.protobuf.MessageWriter#framed}; the array may be shared with
     *     other calls and must not be modified
     */
    void send(byte[] messages);

    /** Returns whether all messages have been written to the connection. Must be called on the event loop. */
    boolean isDrained();

    /** Sets the listener to run on the event loop each time the call becomes drained. */
    void onDrained(Runnable listener);

    /**
     * Adds a listener to run on the event loop when the call ends for any reason, or immediately if it already has.
     */
    void onClosed(Runnable listener);

    /**
     * Declares that the handler ignores a length-delimited field in the remaining requests of a stream. If the field
     * comes first in a request, it may be discarded as it arrives. Must be called on the event loop.
     *
     * @param field a field number from 1 to 15
     */
    default void ignoreLeadingField(int field) {}

    /**
     * Declares that the handler no longer holds the request or its metadata, so that they stop counting toward the memory
     * limit of a long-running call.
     *
     * @param heldBytes the size of what the handler holds for the call instead
     */
    default void releaseRequest(long heldBytes) {}

    /** Sets metadata for the response headers, which precede the first message. Names must be lowercase. */
    default void setMetadata(Map<String, String> metadata) {}

    /** Ends the call. */
    void end(Status status);

    /** Sends a unary response and ends the call with OK. */
    default void respond(byte[] message) {
        send(message);
        end(Status.OK);
    }

    /** Resets the stream without a status. Used for clients that have stopped reading and would not receive one. */
    void reset();
}
