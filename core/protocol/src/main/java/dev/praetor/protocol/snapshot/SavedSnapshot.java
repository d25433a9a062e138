package dev.praetor.protocol.snapshot;

import dev.praetor.model.request.QueryMeta;
import java.io.IOException;
import java.io.OutputStream;

/**
 * A point-in-time snapshot, ready to be sent.
 *
 * @param meta the state's index and the server's leader information
 * @param archive produces the bytes
 */
public record SavedSnapshot(QueryMeta meta, Archive archive) {

    /** The bytes of a snapshot archive. Can be written only once. */
    @FunctionalInterface
    public interface Archive {

        /**
         * Writes all bytes and leaves the stream open. Blocks on the stream and takes seconds of CPU time for a large
         * state, so never call it on an event loop.
         *
         * @throws IOException if the stream fails or the archive cannot be completed
         */
        void writeTo(OutputStream out) throws IOException;
    }
}
