package dev.praetor.consensus.jraft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** An open snapshot, for loading or sending. Its metadata is in memory, so opening it cannot fail. Thread-safe. */
final class StoredSnapshot extends SnapshotReader {
    private final SnapshotDirectory directory;
    private final SnapshotMeta meta;
    private final Endpoint self;
    private final Runnable onDamage;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile long uploadId = -1;

    /** @param meta from {@link SnapshotDirectory#acquire} */
    StoredSnapshot(SnapshotDirectory directory, SnapshotMeta meta, Endpoint self, Runnable onDamage) {
        this.directory = directory;
        this.meta = meta;
        this.self = self;
        this.onDamage = onDamage;
    }

    @Override
    public SnapshotMeta load() {
        return meta;
    }

    /** JRaft calls this at most once. */
    @Override
    public String generateURIForCopy() {
        uploadId = FileService.getInstance().addReader(new SnapshotUpload(directory.path(meta), meta, this::withdraw));
        return REMOTE_SNAPSHOT_URI_SCHEME + self + "/" + uploadId;
    }

    private void withdraw(IOException cause) {
        // Once this reader is closed, the files may be gone for a good reason.
        if (FileService.getInstance().removeReader(uploadId)) {
            directory.reportDamage(meta, cause);
            onDamage.run();
        }
    }

    @Override
    public String getPath() {
        return directory.path(meta).toString();
    }

    @Override
    public Set<String> listFiles() {
        return Set.of(SnapshotFile.NAME);
    }

    @Override
    public @Nullable Message getFileMeta(String name) {
        return null;
    }

    @Override
    public boolean init(Void options) {
        return true;
    }

    @Override
    public void shutdown() {
        close();
    }

    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            FileService.getInstance().removeReader(uploadId);
            directory.release(meta);
        }
    }
}
