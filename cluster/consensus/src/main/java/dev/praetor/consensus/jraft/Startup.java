package dev.praetor.consensus.jraft;

import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import dev.praetor.consensus.jraft.storage.OldFiles;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import dev.praetor.consensus.jraft.storage.Remedies;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.RecoveryDecision;
import java.io.IOException;
import java.util.function.LongSupplier;

/** Prepares a member's files before JRaft starts. */
record Startup(RaftFiles files, Generation generation, PeersRecovery peers) {
    /**
     * Verifies the files, opens them if they are intact, and reads {@code peers.json}.
     *
     * @param snapshotIndex supplies the index of the snapshot that the state machine last loaded or saved
     * @throws ConsensusStartException if the member can neither use nor repair its files
     */
    static Startup run(JRaftSettings settings, LongSupplier snapshotIndex, FatalErrorHandler fatal) {
        try {
            PrivateFiles.createDirectory(settings.directory());
            OldFiles.revertSnapshotBackup(settings.snapshots());
            RaftFiles files =
                    new RaftFiles(settings.directory(), settings.self().id(), fatal);
            Generation generation = new Generation(settings, files.isRetired(), files.recovery(), snapshotIndex, fatal);
            try {
                if (files.damage() == null) {
                    open(settings, files, generation);
                }
                return new Startup(files, generation, new PeersRecovery(settings, files, generation));
            } catch (IOException | RuntimeException rejected) {
                files.log.shutdown();
                throw rejected;
            }
        } catch (IOException cause) {
            throw new ConsensusStartException(
                    "cannot use the directory " + settings.directory() + ": " + Remedies.describe(cause), cause);
        }
    }

    private static void open(JRaftSettings settings, RaftFiles files, Generation generation) throws IOException {
        files.open();
        ConsulData.check(settings, files.isNew());
        if (files.isNew()) {
            generation.forget();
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
