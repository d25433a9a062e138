package dev.praetor.consensus.jraft;

import dev.praetor.state.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The encoding of the whole state, including every table, in a Raft snapshot. */
public interface StateFile {

    /** Writes the immutable state. Called on a dedicated thread. */
    void write(StateSnapshot snapshot, OutputStream out) throws IOException;

    /**
     * Reads a state. Called on the apply thread.
     *
     * @throws IOException if the data is corrupt or in an unknown format
     */
    StateSnapshot read(InputStream in) throws IOException;
}
