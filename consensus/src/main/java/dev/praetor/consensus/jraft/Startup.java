package dev.praetor.consensus.jraft;

import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import dev.praetor.consensus.jraft.storage.Remedies;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.RecoveryDecision;
import dev.praetor.state.machine.StateMachine;
import java.io.IOException;
import java.util.function.LongSupplier;

/** Prepares a member's files before JRaft starts. */
record Startup(RaftFiles files, Generation generation) {
    /**
     * Verifies the files. If they are intact, it opens them and applies {@code peers.json}.
     *
     * @param snapshotIndex supplies the index of the snapshot that the state machine last loaded or saved
     * @throws ConsensusStartException if the member can neither use nor repair its files
     */
    static Startup run(
            JRaftSettings settings,
            StateMachine state,
            CommitListener listener,
            LongSupplier snapshotIndex,
            FatalErrorHandler fatal) {
        try {
            PrivateFiles.createDirectory(settings.directory());
            new SnapshotBackup(settings.snapshots()).revert();
            RaftFiles files =
                    new RaftFiles(settings.directory(), settings.self().id(), fatal);
            Startup startup = new Startup(
                    files, new Generation(settings, files.meta.getTerm(), files.recovery(), snapshotIndex, fatal));
            if (files.damage() == null) {
                startup.open(settings, state, listener);
            } else if (!new PeersFile(settings.peersDirectory())
                    .read(settings.self().id())
                    .isEmpty()) {
                throw new ConsensusStartException(
                        "recovery failed: " + files.damage() + ". Delete this server's peers.json, and recover from"
                                + " the healthy servers only; this server then copies their data",
                        null);
            }
            return startup;
        } catch (IOException cause) {
            throw new ConsensusStartException(
                    "cannot use the directory " + settings.directory() + ": " + Remedies.describe(cause), cause);
        }
    }

    private void open(JRaftSettings settings, StateMachine state, CommitListener listener) throws IOException {
        try {
            files.open();
            ConsulData.check(settings, files.isNew());
            if (Recovery.run(settings, files, state, listener) || files.isNew()) {
                generation.forget();
            }
        } catch (IOException | RuntimeException rejected) {
            files.log.shutdown();
            throw rejected;
        }
        if (files.isNew() && !settings.initialMembers().isEmpty()) {
            files.cluster.bootstrap(settings.initialMembers());
        }
        RecoveryDecision decision = generation.decision();
        if (decision != null && ClusterIds.supersedes(decision.cluster(), files.cluster.name())) {
            // The process stopped between writing the decision and the cluster ID.
            files.cluster.advance(decision.cluster());
        }
    }
}
