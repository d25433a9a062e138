package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;

/**
 * Supplies JRaft with Praetor's log, vote and snapshot storage. They are verified beforehand, so that problems are
 * reported with Praetor's error messages.
 */
final class Storages extends DefaultJRaftServiceFactory {

    private final LogStorage log;
    private final RaftMetaStorage meta;
    private final SnapshotStorage snapshots;

    Storages(LogStorage log, RaftMetaStorage meta, SnapshotStorage snapshots) {
        this.log = log;
        this.meta = meta;
        this.snapshots = snapshots;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        return log;
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return snapshots;
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
        return meta;
    }
}
