package dev.praetor.consensus.jraft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The envelope of the file {@code state}: the body, a footer with the Raft metadata, and a CRC-32C of all preceding
 * bytes. The footer is the metadata in protobuf, its length and a magic number. A stored file may lack it.
 */
public final class SnapshotFile {
    public static final String NAME = "state";

    /** The disk space that a snapshot leaves free, because a failed append to the log would stop the server. */
    public static final long RESERVE_BYTES = 32 << 20;

    private static final long FOOTER_MAGIC = 0x5052_4154_4d45_5441L;
    private static final int TRAILER = Integer.BYTES + 2 * Long.BYTES;
    private static final int CHUNK = 1 << 16;
    private static final int SYNC_BYTES = 4 << 20;

    private SnapshotFile() {}

    /** Writes the body of a snapshot. */
    public interface Body {
        void writeTo(DataOutputStream out) throws IOException;
    }

    /** Writes and syncs the file. */
    static void write(Path file, SnapshotMeta meta, Body body) throws IOException {
        try (FileOutputStream raw = new FileOutputStream(file.toFile())) {
            PrivateFiles.restrictFile(file);
            CheckedOutputStream checked =
                    new CheckedOutputStream(new BufferedOutputStream(syncing(raw, file), CHUNK), new CRC32C());
            DataOutputStream out = new DataOutputStream(checked);
            body.writeTo(out);
            meta.writeTo(out);
            out.writeInt(meta.getSerializedSize());
            out.writeLong(FOOTER_MAGIC);
            out.writeLong(checked.getChecksum().getValue());
            out.flush();
            raw.getChannel().force(true);
        }
    }

    /** Syncs in steps, because one large sync occupies the disk and delays every write to the Raft log. */
    private static OutputStream syncing(FileOutputStream raw, Path file) {
        return new FilterOutputStream(raw) {
            private long unsynced;

            @Override
            public void write(byte[] bytes, int offset, int count) throws IOException {
                raw.write(bytes, offset, count);
                unsynced += count;
                if (unsynced >= SYNC_BYTES) {
                    unsynced = 0;
                    raw.getChannel().force(false);
                    requireReserve(file.toFile());
                }
            }
        };
    }

    private static void requireReserve(File file) throws IOException {
        // Some file systems report no size at all.
        if (file.getUsableSpace() < RESERVE_BYTES && file.getTotalSpace() > 0) {
            throw new IOException("No space left on device: the last " + (RESERVE_BYTES >> 20)
                    + " MiB are reserved for the Raft log");
        }
    }

    /**
     * Reads the whole file and verifies its checksum.
     *
     * @return the metadata in the footer, or null if the file has no footer
     */
    static @Nullable SnapshotMeta verify(Path file) throws IOException {
        long size = Files.size(file);
        if (size < TRAILER) {
            throw new IOException("the snapshot " + file + " is damaged: it is truncated");
        }
        try (SeekableByteChannel channel = Files.newByteChannel(file)) {
            DataInputStream in = new DataInputStream(Channels.newInputStream(channel));
            CRC32C checksum = new CRC32C();
            byte[] chunk = new byte[CHUNK];
            for (long left = size - Long.BYTES; left > 0; left -= CHUNK) {
                int count = (int) Math.min(left, CHUNK);
                in.readFully(chunk, 0, count);
                checksum.update(chunk, 0, count);
            }
            if (in.readLong() != checksum.getValue()) {
                throw new IOException("the snapshot " + file + " is damaged: its checksum does not match");
            }
            channel.position(size - TRAILER);
            int length = in.readInt();
            if (in.readLong() != FOOTER_MAGIC || length < 0 || length > size - TRAILER) {
                return null;
            }
            channel.position(size - TRAILER - length);
            return SnapshotMeta.parseFrom(in.readNBytes(length));
        }
    }

    /** Verifies the checksum, and that the file is the snapshot with the expected metadata. */
    static void verify(Path file, SnapshotMeta expected) throws IOException {
        SnapshotMeta found = verify(file);
        if (found != null && !found.equals(expected)) {
            throw new IOException("the snapshot " + file + " is damaged: its contents, at index "
                    + found.getLastIncludedIndex() + ", do not match its metadata");
        }
    }
}
