package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.storage.MetaFile;
import dev.praetor.consensus.jraft.storage.RocksLog;
import dev.praetor.consensus.jraft.storage.SnapshotDirectory;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the term of a server whose {@code raft_meta} file is missing. Starting at term 0 would append entries with a
 * lower term than those already in the log.
 */
final class LostTerm {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private LostTerm() {}

    /** Does nothing if the server has a term or no data. Call before JRaft starts. */
    static void restore(JRaftSettings settings, RocksLog log, MetaFile meta) {
        if (meta.getTerm() != 0 || Identities.isNew(settings, log)) {
            return;
        }
        LogEntry last = log.getEntry(log.getLastLogIndex());
        long term = Math.max(last == null ? 0 : last.getId().getTerm(), snapshotTerm(settings));
        LOG.atWarn()
                .addKeyValue("file", settings.directory().resolve(MetaFile.NAME))
                .addKeyValue("term", term)
                .log("the Raft term and vote are missing; continuing with the term of the last log entry");
        // The server may have voted in this term, so it must not vote for anyone else.
        meta.setTermAndVotedFor(term, Peers.peer(settings.self().id()));
    }

    private static long snapshotTerm(JRaftSettings settings) {
        SnapshotDirectory snapshots = new SnapshotDirectory(settings.snapshots(), EngineOptions.raft());
        try (SnapshotReader reader = snapshots.init(null) ? snapshots.open() : null) {
            return reader == null ? 0 : reader.load().getLastIncludedTerm();
        } catch (IOException cause) {
            throw new ConsensusStartException(
                    "cannot read the snapshots in " + settings.snapshots() + ": " + cause.getMessage(), cause);
        }
    }
}
