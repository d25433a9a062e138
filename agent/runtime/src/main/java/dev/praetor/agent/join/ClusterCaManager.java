package dev.praetor.agent.join;

import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.join.CaRotationCommand;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.ClusterSeed;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.server.auth.NodeTokens;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.ApplyBootstrap;
import dev.praetor.state.command.Command;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.join.RotationTables;
import java.io.IOException;
import java.time.Duration;

/**
 * Creates the cluster CA, updates its settings, advances its rotations, and keeps a local copy for signing without a
 * quorum. Owned by one thread.
 */
record ClusterCaManager(EnrolledAgent agent, CredentialFiles files) implements Routine {

    private static final Duration STARTING_INTERVAL = Duration.ofMillis(100);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    @Override
    public Duration runOnce() throws IOException, InterruptedException {
        Consensus consensus = agent.consensus().get();
        if (consensus == null) {
            return STARTING_INTERVAL;
        }
        if (files.hasSeed()) {
            importSeed(consensus);
            return STARTING_INTERVAL;
        }
        ClusterAuthority authority = JoinTables.authority(consensus.snapshot());
        if (authority != null) {
            advanceRotation(consensus);
            ensureRaftSnapshot(consensus, authority);
            Duration configured =
                    agent.config().get().settings().getOrDefault(EnrollmentKeys.CERT_TTL, authority.certTtl());
            if (consensus.leadership().leading() && !configured.equals(authority.certTtl())) {
                apply(consensus, EnrollmentCommand.configure(configured));
            }
        }
        return INTERVAL;
    }

    private static void advanceRotation(Consensus consensus) throws IOException, InterruptedException {
        StateSnapshot state = consensus.snapshot();
        if (consensus.leadership().leading()
                && RotationTables.inProgress(state)
                && RotationTables.pending(state).isEmpty()) {
            apply(
                    consensus,
                    new Command(JoinStateModule.CA_ROTATION, CaRotationCommand.advance(RotationTables.step(state))));
        }
    }

    /** Moves the CA into the Raft log. The seed is deleted only when the management token is there too. */
    private void importSeed(Consensus consensus) throws IOException, InterruptedException {
        ClusterSeed seed = files.readSeed();
        StateSnapshot state = consensus.snapshot();
        if (JoinTables.authority(state) != null) {
            if (ApplyBootstrap.resetIndex(state) != 0) {
                files.deleteSeed();
            }
        } else if (consensus.leadership().leading()) {
            ACLToken token = NodeTokens.create(seed.node(), seed.authority().datacenter(), agent.now());
            apply(consensus, EnrollmentCommand.init(seed.authority(), seed.node(), token));
        }
    }

    /**
     * A restarted server applies its log only once there is a leader, and there is none if the servers' certificates
     * have expired. It loads its Raft snapshot regardless, so that must contain the CA and this node.
     */
    private void ensureRaftSnapshot(Consensus consensus, ClusterAuthority authority)
            throws IOException, InterruptedException {
        StateSnapshot state = consensus.snapshot();
        EnrolledNode self = JoinTables.node(state, agent.config().get().node().name());
        if (self != null
                && consensus.stats().lastSnapshotIndex() + state.offset()
                        < Math.max(self.modifyIndex(), authority.modifyIndex())) {
            Routine.await(consensus.takeSnapshot());
        }
    }

    private static void apply(Consensus consensus, EnrollmentCommand command) throws IOException, InterruptedException {
        apply(consensus, new Command(JoinStateModule.ENROLLMENT, command));
    }

    private static void apply(Consensus consensus, Command command) throws IOException, InterruptedException {
        Submission submission = Routine.await(consensus.apply(command, Consensus.ANY_TERM));
        String error = Submission.error(new Outcome.Success<>(submission));
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
    }
}
