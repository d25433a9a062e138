package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.option.RaftOptions;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import dev.praetor.consensus.jraft.rpc.CommitNotices;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.consensus.jraft.rpc.TransportOptions;
import java.util.Collection;
import java.util.function.IntSupplier;

/** The JRaft configuration (ARCHITECTURE.md section 5). */
final class EngineOptions {

    static final int HEARTBEATS_PER_ELECTION_TIMEOUT = 6;

    /**
     * The most unacknowledged requests per follower. JRaft reads and sends that many again after every failure, so its
     * default of 256 makes an unreachable follower expensive. A request holds up to {@link #REQUEST_BYTES} and one
     * more entry of up to 1 MiB, in two copies, so a follower takes about a twelfth of the leader's heap at most.
     */
    private static final int PIPELINE_DEPTH = (int) (HeapShare.RAFT_PIPELINE.bytes() >> 20);

    private static final int REQUEST_BYTES = 256 << 10;

    /** The limit for entries that are on disk and stay in memory because they have not been applied yet. */
    static final long LOG_CACHE_BYTES = HeapShare.RAFT_LOG_CACHE.bytes();

    private EngineOptions() {}

    /** By default, each JRaft thread keeps up to 256 request buffers of up to 4 MiB. Call before JRaft is first used. */
    static void disableBufferPool() {
        System.setProperty("jraft.max_collector_size_per_thread", "0");
    }

    private static RaftOptions configure(RaftOptions raft) {
        raft.setSync(true);
        raft.setSyncMeta(true);
        raft.setOpenStatistics(false);
        raft.setEnableLogEntryChecksum(true);
        raft.setElectionHeartbeatFactor(HEARTBEATS_PER_ELECTION_TIMEOUT);
        raft.setMaxReplicatorInflightMsgs(PIPELINE_DEPTH);
        raft.setMaxBodySize(REQUEST_BYTES);
        return raft;
    }

    static TransportOptions of(
            JRaftSettings settings,
            RaftTransport transport,
            Storages storages,
            RaftStateMachine machine,
            BackoffOptions backoff,
            IntSupplier allowanceMillis,
            CommitNotices notices) {
        TransportOptions options =
                new TransportOptions(transport, settings.self().id(), allowanceMillis, notices);
        options.setRaftOptions(configure(backoff));
        options.setServiceFactory(storages);
        options.setFsm(machine);
        options.setElectionTimeoutMs((int) settings.electionTimeout().toMillis());
        options.setSharedTimerPool(true);
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        // Snapshots run on Praetor's own timers, so that JRaft does not reject a requested snapshot as too early.
        options.setSnapshotIntervalSecs(0);
        options.setDisableCli(true);
        options.setLogUri(settings.directory().resolve(RaftFiles.LOG).toString());
        options.setRaftMetaUri(settings.directory().toString());
        options.setSnapshotUri(settings.snapshots().toString());
        return options;
    }

    static Configuration voters(Collection<String> ids) {
        Configuration configuration = new Configuration();
        ids.forEach(id -> configuration.addPeer(Peers.peer(id)));
        return configuration;
    }
}
