package dev.praetor.consensus.jraft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.SnapshotThrottle;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.remote.RemoteFileCopier;
import com.alipay.sofa.jraft.util.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Presents a {@link SnapshotDirectory} to JRaft.
 *
 * @param onDamage called when a snapshot cannot be sent because it is damaged; must not block
 */
public record JRaftSnapshots(SnapshotDirectory directory, Endpoint self, Runnable onDamage) implements SnapshotStorage {
    @Override
    public boolean init(Void options) {
        return true;
    }

    @Override
    public void shutdown() {}

    /**
     * The writer only carries the metadata to the state machine, which calls {@link SnapshotDirectory#save}. It does no
     * I/O, because JRaft treats any failure of a writer as fatal.
     */
    @Override
    public SnapshotWriter create() {
        return new LocalSnapshotWriter(directory.temporary().toString(), null, null) {
            @Override
            public void close(boolean keepDataOnError) {}
        };
    }

    @Override
    public @Nullable SnapshotReader open() {
        SnapshotMeta meta = directory.acquire();
        return meta == null ? null : new StoredSnapshot(directory, meta, self, onDamage);
    }

    @Override
    public @Nullable SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions options) {
        RemoteFileCopier leader = new RemoteFileCopier();
        if (!leader.init(uri, null, options)) {
            return null;
        }
        SnapshotDownload download = new SnapshotDownload(directory, leader, this::open);
        download.start();
        return download;
    }

    @Override
    public SnapshotReader copyFrom(String uri, SnapshotCopierOptions options) {
        throw new UnsupportedOperationException("JRaft only calls startToCopyFrom");
    }

    @Override
    public boolean setFilterBeforeCopyRemote() {
        return false;
    }

    @Override
    public void setSnapshotThrottle(SnapshotThrottle throttle) {
        throw new UnsupportedOperationException("snapshots are not throttled");
    }
}
