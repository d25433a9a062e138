package dev.praetor.consensus.jraft.snapshot;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.LocalSnapshotPbMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.jraft.storage.Remedies;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * JRaft's metadata file: the name of a protobuf message and the message, each
 * preceded by its length. It has no checksum. JRaft's own parser allocates whatever a damaged length asks for.
 */
final class MetadataFile {
    static final String NAME = Snapshot.JRAFT_SNAPSHOT_META_FILE;

    private static final byte[] TYPE = "jraft.LocalSnapshotPbMeta".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER = TYPE.length + 2 * Integer.BYTES;
    private static final int MAX_BYTES = 1 << 20;

    private MetadataFile() {}

    /** Returns the message alone, which is how members exchange the file. */
    static byte[] message(SnapshotMeta meta) {
        return LocalSnapshotPbMeta.newBuilder()
                .setMeta(meta)
                .addFiles(LocalSnapshotPbMeta.File.newBuilder()
                        .setName(SnapshotFile.NAME)
                        .setMeta(LocalFileMeta.getDefaultInstance()))
                .build()
                .toByteArray();
    }

    static SnapshotMeta parseMessage(ByteBuffer message) throws IOException {
        return LocalSnapshotPbMeta.parseFrom(message).getMeta();
    }

    private static byte[] encode(SnapshotMeta meta) {
        byte[] message = message(meta);
        return ByteBuffer.allocate(HEADER + message.length)
                .putInt(TYPE.length)
                .put(TYPE)
                .putInt(message.length)
                .put(message)
                .array();
    }

    static void write(Path snapshot, SnapshotMeta meta) throws IOException {
        DurableFile.replace(snapshot.resolve(NAME), encode(meta));
    }

    /** Returns null if the file is damaged. */
    static @Nullable SnapshotMeta read(Path snapshot) throws IOException {
        try (InputStream in = Files.newInputStream(snapshot.resolve(NAME))) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            SnapshotMeta meta = parseMessage(ByteBuffer.wrap(bytes).position(Math.min(HEADER, bytes.length)));
            return meta.isInitialized() && Arrays.equals(bytes, encode(meta)) ? meta : null;
        } catch (IOException cause) {
            if (Remedies.isDamage(cause)) {
                return null;
            }
            throw cause;
        }
    }
}
