package dev.praetor.consensus.jraft;

import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a durable member.
 *
 * @param self this member, whose ID is permanent
 * @param initialMembers the voters to bootstrap a new cluster with; empty for a server that waits to be added. Ignored
 *     once the log contains a configuration
 * @param directory holds the log, term and snapshots; created if missing and made private to the owner
 * @param electionTimeout how long a follower waits for its leader before starting an election
 * @param snapshotInterval how often to check whether a snapshot is due
 * @param snapshotThreshold the number of entries since the last snapshot that triggers a new one
 * @param guardedStart whether the member takes part in no election until it has seen a leader or
 *     {@link dev.praetor.consensus.QuorumRecovery#resume} is called
 */
public record JRaftSettings(
        Member self,
        List<Member> initialMembers,
        Path directory,
        Duration electionTimeout,
        Duration snapshotInterval,
        long snapshotThreshold,
        boolean guardedStart) {

    private static final Duration BASE_ELECTION_TIMEOUT = Duration.ofMillis(300);

    public JRaftSettings {
        initialMembers = List.copyOf(initialMembers);
    }

    /** Creates the settings of a member that may hold elections at once. */
    public JRaftSettings(
            Member self,
            List<Member> initialMembers,
            Path directory,
            Duration electionTimeout,
            Duration snapshotInterval,
            long snapshotThreshold) {
        this(self, initialMembers, directory, electionTimeout, snapshotInterval, snapshotThreshold, false);
    }

    /** Returns the directory for {@code peers.json}, which is where Consul keeps its Raft data. */
    Path peersDirectory() {
        return directory.resolveSibling("raft");
    }

    /** Returns the directory of the Raft snapshots. */
    Path snapshots() {
        return directory.resolve(RaftFiles.SNAPSHOTS);
    }

    /**
     * Returns the election timeout for a {@code performance.raft_multiplier} from 1 to 10. It is at least 600 ms, so
     * that a leader survives a pause of half a second, as Consul's does with a multiplier of 1.
     */
    public static Duration electionTimeout(int raftMultiplier) {
        return BASE_ELECTION_TIMEOUT.multipliedBy(Math.max(2, raftMultiplier));
    }

    /**
     * Returns the defaults for a multiplier from 1 to 10. As in Consul, it checks every 30 s and takes a snapshot after
     * 16,384 entries.
     */
    public static JRaftSettings of(Member self, List<Member> initialMembers, Path directory, int raftMultiplier) {
        return new JRaftSettings(
                self, initialMembers, directory, electionTimeout(raftMultiplier), Duration.ofSeconds(30), 16_384);
    }
}
