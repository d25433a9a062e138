package dev.praetor.base.metrics;

import java.io.IOException;

/** Sends formatted lines to an external system. Not thread-safe. */
interface Transport extends AutoCloseable {

    /**
     * Sends a packet of whole lines.
     *
     * @throws IOException if sending failed; later packets may still succeed
     */
    void send(byte[] packet) throws IOException, InterruptedException;

    @Override
    void close() throws IOException;
}
