package dev.praetor.rpc.call;

/** The destination for the responses of a call sequence. Confined to the connection's event loop. */
interface CallSink {

    /**
     * Sends a response and takes ownership of the arrays. Returns false and does nothing if too much data is already
     * unread.
     */
    boolean write(byte[] head, byte[] body);

    /**
     * Returns whether all written data has been sent, so that the next call can start. If it has not, the sink must
     * call {@link CallSequence#drained} later.
     */
    boolean isDrained();

    /** Reports that this many inbound bytes were consumed. */
    void consumed(int bytes);

    /** Closes the stream after sending the data already written. */
    void end();
}
