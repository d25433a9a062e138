package dev.praetor.consensus.jraft;

import dev.praetor.base.Bytes;
import dev.praetor.consensus.jraft.snapshot.SnapshotFile;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.snapshot.InternalSnapshot;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The body of a {@link SnapshotFile}: a magic number, a version, the chunks of any incomplete command, the state and the
 * remaining lock delays, which may be missing.
 */
record SnapshotContent(StateSnapshot state, PartialCommand partial, Map<Bytes, Duration> lockDelays)
        implements SnapshotFile.Body {
    private static final int MAGIC = 0x50524154;
    private static final int VERSION = 2;
    /** The format version that predates chunked commands. */
    private static final int WITHOUT_PARTIAL = 1;

    /** {@code PRATLOCK}. Neither the footer nor the checksum, one of which otherwise follows the state, begins so. */
    private static final long LOCK_DELAYS_MAGIC = 0x5052_4154_4c4f_434bL;

    private static final int CHUNK = 1 << 16;

    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(MAGIC);
        out.writeInt(VERSION);
        writePartial(partial, out);
        InternalSnapshot.write(state, out);
        writeLockDelays(out);
    }

    /**
     * Reads a snapshot that has been verified, at startup or after its download.
     *
     * @param makeRoom called before each further MiB of the file is decoded
     */
    static SnapshotContent load(Schema schema, Path directory, Runnable makeRoom) throws IOException {
        Path file = directory.resolve(SnapshotFile.NAME);
        try (DataInputStream in = open(file, makeRoom)) {
            if (in.readInt() != MAGIC) {
                throw new IOException(file + " is not a Raft snapshot");
            }
            int version = in.readInt();
            if (version != VERSION && version != WITHOUT_PARTIAL) {
                throw new IOException("the snapshot " + file + " has unsupported version " + version);
            }
            PartialCommand partial = version == WITHOUT_PARTIAL ? PartialCommand.NONE : readPartial(in);
            return new SnapshotContent(InternalSnapshot.read(schema, in), partial, readLockDelays(in));
        }
    }

    private static void writePartial(PartialCommand partial, DataOutputStream out) throws IOException {
        out.writeLong(partial.term());
        out.writeLong(partial.command());
        out.writeInt(partial.count());
        out.writeInt(partial.chunks().size());
        for (byte[] chunk : partial.chunks()) {
            out.writeInt(chunk.length);
            out.write(chunk);
        }
    }

    /** The checksum has been verified, so the lengths can be trusted. */
    private static PartialCommand readPartial(DataInputStream in) throws IOException {
        long term = in.readLong();
        long command = in.readLong();
        int count = in.readInt();
        List<byte[]> chunks = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            chunks.add(in.readNBytes(in.readInt()));
        }
        return new PartialCommand(term, command, count, chunks);
    }

    private void writeLockDelays(DataOutputStream out) throws IOException {
        out.writeLong(LOCK_DELAYS_MAGIC);
        out.writeInt(lockDelays.size());
        for (Map.Entry<Bytes, Duration> delay : lockDelays.entrySet()) {
            out.writeInt(delay.getKey().length());
            out.write(delay.getKey().array());
            out.writeLong(delay.getValue().toNanos());
        }
    }

    private static Map<Bytes, Duration> readLockDelays(DataInputStream in) throws IOException {
        Map<Bytes, Duration> delays = new HashMap<>();
        if (in.readLong() == LOCK_DELAYS_MAGIC) {
            for (int left = in.readInt(); left > 0; left--) {
                delays.put(Bytes.wrap(in.readNBytes(in.readInt())), Duration.ofNanos(in.readLong()));
            }
        }
        return delays;
    }

    private static DataInputStream open(Path file, Runnable makeRoom) throws IOException {
        InputStream paced = new FilterInputStream(new FileInputStream(file.toFile())) {
            private long sinceCall;

            @Override
            public int read(byte[] buffer, int offset, int count) throws IOException {
                sinceCall += count;
                if (sinceCall > 1 << 20) {
                    sinceCall = 0;
                    makeRoom.run();
                }
                return in.read(buffer, offset, count);
            }
        };
        return new DataInputStream(new BufferedInputStream(paced, CHUNK));
    }
}
