package dev.praetor.consensus.jraft;

import dev.praetor.model.wire.MsgpackException;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.snapshot.InternalSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Reads and writes Raft snapshots in the state store's internal format. */
public record InternalStateFile(Schema schema) implements StateFile {

    /** Reads the tables of this release. */
    public static final InternalStateFile INSTANCE = new InternalStateFile(StateModules.SCHEMA);

    @Override
    public void write(StateSnapshot snapshot, OutputStream out) throws IOException {
        InternalSnapshot.write(snapshot, out);
    }

    @Override
    public StateSnapshot read(InputStream in) throws IOException {
        try {
            return InternalSnapshot.read(schema, in);
        } catch (MsgpackException corrupt) {
            throw new IOException(corrupt.getMessage(), corrupt);
        }
    }
}
