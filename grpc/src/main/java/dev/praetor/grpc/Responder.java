package dev.praetor.grpc;

import java.util.concurrent.Executor;

/**
 * The way back to the client of one call. All methods may be called on any thread; what they bring about happens on the connection's event loop, in the order of
 * the calls. After the end of the call, whoever ended it, they do nothing.
 */
public interface Responder {

    /** The connection's event loop. Calls of one connection have the same. */
    Executor loop();

    /**
     * Sends messages. If the client is over its memory limit, the call ends with {@code RESOURCE_EXHAUSTED} instead.
     *
     * @param messages framed as by {@link dev.praetor.grpc.proto.MessageWriter#framed}; may be shared with other calls, so nobody may change it
     */
    void send(byte[] messages);

    /** Whether the connection has taken all that was sent. Only on the event loop. */
    boolean isDrained();

    /** Names who is told, on the event loop, each time when that becomes so. */
    void onDrained(Runnable listener);

    /** Names who is told, on the event loop, when the call is over, however it ended; at once when it is. */
    void onClosed(Runnable listener);

    /** Ends the call. */
    void end(Status status);

    /** Sends the only message and ends the call well. */
    default void answer(byte[] message) {
        send(message);
        end(Status.OK);
    }

    /** Breaks the call off without a status: for clients that do not take what is sent, which would not get a status either. */
    void reset();
}
