package dev.praetor.state.snapshot.archive;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.model.snapshot.SnapshotMetaCodec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.util.List;
import java.util.function.Consumer;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot archive in one pass, and rejects bad files, ordering or checksums
 * (wire-rpc.md section 8.1). The state is unverified until {@link #read} returns.
 */
public final class ArchiveReader {

    static final String META = "meta.json";
    static final String STATE = "state.bin";
    static final String SUMS = "SHA256SUMS";

    /** The maximum size of the metadata and the checksum list, in bytes. */
    private static final int MAX_TEXT_LENGTH = 1 << 20;

    private static final SnapshotMeta NO_META = SnapshotMetaCodec.INSTANCE.zero();

    private final Consumer<SnapshotMeta> metaConsumer;
    private final StateConsumer consumer;
    private final Checksums sums = new Checksums(List.of(META, STATE));
    private final ByteArrayOutputStream checksumList = new ByteArrayOutputStream();
    private SnapshotMeta meta = NO_META;
    private long stateSize = -1;

    private ArchiveReader(Consumer<SnapshotMeta> metaConsumer, StateConsumer consumer) {
        this.metaConsumer = metaConsumer;
        this.consumer = consumer;
    }

    /** Receives the state as it is read. The checksum is not verified yet, so it must do nothing irreversible. */
    @FunctionalInterface
    public interface StateConsumer {

        /**
         * Reads any amount of the state.
         *
         * @throws IOException propagated from the stream if the archive is corrupt
         */
        void accept(InputStream state) throws IOException;
    }

    /**
     * The verified contents of an archive.
     *
     * @param stateSize the actual size of the state in bytes, which may differ from the metadata
     */
    public record Contents(SnapshotMeta meta, long stateSize) {}

    /**
     * Reads an archive.
     *
     * @throws ArchiveException if it is corrupt
     * @throws IOException if the stream fails
     */
    public static Contents read(InputStream archive, StateConsumer consumer) throws IOException {
        return read(archive, _ -> {}, consumer);
    }

    /** Like {@link #read(InputStream, StateConsumer)}, but also passes on the unverified metadata as it is read. */
    public static Contents read(InputStream archive, Consumer<SnapshotMeta> metaConsumer, StateConsumer consumer)
            throws IOException {
        try (TarGzipInput files = open(archive)) {
            ArchiveReader reader = new ArchiveReader(metaConsumer, consumer);
            try {
                reader.readTar(files);
            } catch (ArchiveException corrupt) {
                throw corrupt.withPrefix("failed to read snapshot file: ");
            }
            files.requireEnd();
            return new Contents(reader.meta, reader.stateSize);
        }
    }

    private static TarGzipInput open(InputStream archive) throws IOException {
        ArchiveInput input = new ArchiveInput(archive);
        if (input.isEncrypted()) {
            throw new ArchiveException(
                    "the snapshot is encrypted; restore it with: age -d -i KEY FILE | praetor snapshot restore -");
        }
        try {
            return new TarGzipInput(input);
        } catch (ArchiveException corrupt) {
            throw corrupt.withPrefix("failed to decompress snapshot: ");
        }
    }

    private void readTar(TarGzipInput files) throws IOException {
        for (String name = next(files); name != null; name = next(files)) {
            switch (name) {
                case META -> readMeta(files);
                case STATE -> readState(name, files);
                case SUMS -> copy(files, checksumList, "hashes");
                default -> throw unexpected(name);
            }
        }
        try {
            sums.verify(checksumList.toByteArray());
        } catch (ArchiveException corrupt) {
            throw corrupt.withPrefix("failed checking integrity of snapshot: ");
        }
    }

    private static @Nullable String next(TarGzipInput files) throws IOException {
        try {
            return files.nextFile();
        } catch (ArchiveException corrupt) {
            throw corrupt.withPrefix("failed reading snapshot: ");
        }
    }

    private static ArchiveException unexpected(String name) {
        return new ArchiveException("unexpected file " + GoQuote.quote(name) + " in snapshot");
    }

    private void readMeta(InputStream content) throws IOException {
        meta = readUnpackedMeta(new DigestInputStream(content, sums.of(META)));
        metaConsumer.accept(meta);
    }

    /**
     * Reads the contents of a {@code meta.json}.
     *
     * @throws ArchiveException if it is malformed or too large
     */
    public static SnapshotMeta readUnpackedMeta(InputStream content) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        copy(content, text, "metadata");
        try {
            return JsonReader.decodeWhole(text.toByteArray(), SnapshotMetaCodec.INSTANCE, JsonMode.LENIENT);
        } catch (JsonException malformed) {
            throw new ArchiveException("failed to decode snapshot metadata: " + malformed.getMessage());
        }
    }

    private void readState(String name, InputStream content) throws IOException {
        if (stateSize >= 0) {
            throw unexpected(name);
        }
        BoundedInputStream counted = BoundedInputStream.builder()
                .setInputStream(new DigestInputStream(content, sums.of(STATE)))
                .get();
        try {
            consumer.accept(CloseShieldInputStream.wrap(counted));
            counted.transferTo(OutputStream.nullOutputStream());
        } catch (ArchiveException corrupt) {
            throw corrupt.withPrefix("failed to read or write snapshot data: ");
        }
        stateSize = counted.getCount();
    }

    private static void copy(InputStream content, ByteArrayOutputStream target, String what) throws IOException {
        try {
            byte[] bytes = content.readNBytes(MAX_TEXT_LENGTH + 1 - Math.min(target.size(), MAX_TEXT_LENGTH));
            target.write(bytes, 0, bytes.length);
        } catch (ArchiveException corrupt) {
            throw corrupt.withPrefix("failed to read snapshot " + what + ": ");
        }
        if (target.size() > MAX_TEXT_LENGTH) {
            throw new ArchiveException("snapshot " + what + " exceeds the limit of " + MAX_TEXT_LENGTH + " bytes");
        }
    }
}
