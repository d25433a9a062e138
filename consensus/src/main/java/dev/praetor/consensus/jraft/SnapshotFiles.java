package dev.praetor.consensus.jraft;

import dev.praetor.consensus.jraft.storage.PrivateFiles;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.snapshot.InternalSnapshot;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * The Raft snapshot file: a magic number, a version, the chunks of any incomplete command, the state, and a CRC-32C of
 * all preceding bytes. The checksum is verified before anything is parsed, and the file is synced before {@link #save}
 * returns.
 */
final class SnapshotFiles {

    /** The only file in a snapshot directory apart from JRaft's own. */
    static final String NAME = "state";

    private static final int MAGIC = 0x50524154;
    private static final int VERSION = 2;
    /** The format version that predates chunked commands. */
    private static final int WITHOUT_PARTIAL = 1;

    private static final int TRAILER = Long.BYTES;
    private static final int CHUNK = 1 << 16;
    private static final int SYNC_BYTES = 4 << 20;

    private final Schema schema;

    SnapshotFiles(Schema schema) {
        this.schema = schema;
    }

    /** The contents of a snapshot. */
    record Content(StateSnapshot state, PartialCommand partial) {}

    void save(Content content, Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        PrivateFiles.createDirectory(directory);
        try (FileOutputStream raw = new FileOutputStream(file.toFile())) {
            PrivateFiles.restrictFile(file);
            CheckedOutputStream checked =
                    new CheckedOutputStream(new BufferedOutputStream(syncing(raw), CHUNK), new CRC32C());
            DataOutputStream out = new DataOutputStream(checked);
            out.writeInt(MAGIC);
            out.writeInt(VERSION);
            writePartial(content.partial(), out);
            InternalSnapshot.write(content.state(), out);
            out.writeLong(checked.getChecksum().getValue());
            out.flush();
            raw.getChannel().force(true);
        }
    }

    /** Syncs in steps, because one large sync occupies the disk and delays every write to the Raft log. */
    private static OutputStream syncing(FileOutputStream file) {
        return new FilterOutputStream(file) {
            private long unsynced;

            @Override
            public void write(byte[] bytes, int offset, int count) throws IOException {
                file.write(bytes, offset, count);
                unsynced += count;
                if (unsynced >= SYNC_BYTES) {
                    unsynced = 0;
                    file.getChannel().force(false);
                }
            }
        };
    }

    /**
     * @param makeRoom called before each further MiB of the file is decoded
     * @throws IOException if the file is corrupt
     */
    Content load(Path directory, Runnable makeRoom) throws IOException {
        Path file = directory.resolve(NAME);
        long size = Files.size(file);
        if (size < TRAILER + 2 * Integer.BYTES) {
            throw new IOException("the snapshot " + file + " is truncated");
        }
        verify(file, size - TRAILER);
        try (DataInputStream in = open(file, makeRoom)) {
            if (in.readInt() != MAGIC) {
                throw new IOException(file + " is not a Raft snapshot");
            }
            int version = in.readInt();
            if (version != VERSION && version != WITHOUT_PARTIAL) {
                throw new IOException("the snapshot " + file + " has unsupported version " + version);
            }
            PartialCommand partial = version == WITHOUT_PARTIAL ? PartialCommand.NONE : readPartial(in);
            return new Content(InternalSnapshot.read(schema, in), partial);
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

    private static void verify(Path file, long length) throws IOException {
        CRC32C checksum = new CRC32C();
        try (DataInputStream in = new DataInputStream(new FileInputStream(file.toFile()))) {
            byte[] chunk = new byte[CHUNK];
            for (long left = length; left > 0; left -= CHUNK) {
                int count = (int) Math.min(left, CHUNK);
                in.readFully(chunk, 0, count);
                checksum.update(chunk, 0, count);
            }
            if (in.readLong() != checksum.getValue()) {
                throw new IOException("the snapshot " + file + " is damaged: its checksum does not match");
            }
        }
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
