package dev.praetor.state.snapshot.archive;

import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.model.snapshot.SnapshotMetaCodec;
import dev.praetor.model.wire.JsonWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.io.output.CloseShieldOutputStream;
import org.apache.commons.io.output.CountingOutputStream;

/** Streams a snapshot archive in Consul's format (wire-rpc.md section 8.1). */
public final class ArchiveWriter {

    private static final int BUFFER = 64 << 10;

    private ArchiveWriter() {}

    /** Writes the state. Must produce the same bytes on every call. */
    @FunctionalInterface
    public interface StateSource {

        void write(OutputStream out) throws IOException;
    }

    /** Measures the size of a state by writing it once. */
    public static long size(StateSource state) throws IOException {
        CountingOutputStream counted = new CountingOutputStream(OutputStream.nullOutputStream());
        state.write(counted);
        return counted.getByteCount();
    }

    /**
     * Writes an archive and leaves the stream open.
     *
     * @param meta must have the state's size
     * @param time the modification time of the files
     */
    public static void write(SnapshotMeta meta, StateSource state, Instant time, OutputStream out) throws IOException {
        GZIPOutputStream compressed = new GZIPOutputStream(out, BUFFER);
        // The tar stream writes one block at a time.
        OutputStream buffered = new BufferedOutputStream(compressed, BUFFER);
        // It also closes its target when a write fails, which would give a partial archive a valid ending.
        TarArchiveOutputStream tar = new TarArchiveOutputStream(CloseShieldOutputStream.wrap(buffered));
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
        Checksums sums = new Checksums(List.of(ArchiveReader.META, ArchiveReader.STATE));
        byte[] json = JsonWriter.encode(meta, SnapshotMetaCodec.INSTANCE);
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        sums.of(ArchiveReader.META).update(line);
        writeFile(tar, ArchiveReader.META, line.length, time, file -> file.write(line));
        writeFile(
                tar,
                ArchiveReader.STATE,
                meta.size(),
                time,
                file -> state.write(new DigestOutputStream(file, sums.of(ArchiveReader.STATE))));
        byte[] list = sums.list();
        writeFile(tar, ArchiveReader.SUMS, list.length, time, file -> file.write(list));
        tar.finish();
        buffered.flush();
        compressed.finish();
        out.flush();
    }

    /** Fails if the content has another size. */
    private static void writeFile(TarArchiveOutputStream tar, String name, long size, Instant time, StateSource content)
            throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setMode(0600);
        entry.setSize(size);
        entry.setModTime(time.toEpochMilli());
        tar.putArchiveEntry(entry);
        content.write(tar);
        tar.closeArchiveEntry();
    }
}
