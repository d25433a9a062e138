package dev.praetor.consensus;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.model.recovery.VoterState;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated log. Commands are proposed, committed, and applied in the same order by every member.
 *
 * <p>Thread-safe. Only {@link #close} blocks. The reply from {@link #apply} completes after the snapshot containing the
 * command is published and the {@link CommitListener} has returned, so a read that follows an acknowledged write sees
 * it. An acknowledged write is durable on a quorum, except in implementations documented as in-memory.
 */
public interface Consensus extends AutoCloseable {

    /** An expected term that matches any term. */
    long ANY_TERM = 0;

    /**
     * Bootstraps a cluster with these voters, which must include this member. Does nothing if this member has log
     * entries or already belongs to a cluster. Every voter may call this with the same list, in any order. Different
     * lists create separate clusters whose members reject each other.
     *
     * @return whether the cluster was bootstrapped
     */
    boolean bootstrap(List<Member> voters);

    /**
     * Proposes a command.
     *
     * @param expectedTerm the only term in which the command may be accepted, so that a deposed leader's tasks write
     *     nothing; {@link #ANY_TERM} for client writes
     * @return the {@link Submission}; the reply itself never fails
     */
    Reply<Submission> apply(Command command, long expectedTerm);

    /**
     * Confirms that this member is still the leader, and completes once every write acknowledged before the call is in
     * {@link #snapshot()}. Writes nothing to the log.
     *
     * @return a reply that fails with {@link NotLeaderException} if this member is not the leader
     */
    Reply<Void> readIndex();

    /**
     * Returns whether a read must call {@link #readIndex} first. Consistent reads always must. Default reads must while
     * a starved leader allows itself more time to reach a quorum, which would otherwise make them staler.
     */
    default boolean mustConfirm(QueryOptions options) {
        return options.requireConsistent();
    }

    /** Returns the latest published state. Its index never decreases, even when a snapshot is installed. */
    StateSnapshot snapshot();

    /** Returns the leadership as this member knows it. There is no leader after {@link #close}. */
    Leadership leadership();

    /** Calls the listener with the current leadership and then with each change, one at a time and in order. */
    void onLeadership(Consumer<Leadership> listener);

    /**
     * Calls the listener with the cluster ID as soon as this member belongs to a cluster, and again when a recovery
     * changes it. The listener must not block. In-memory implementations never call it.
     */
    default void onCluster(Consumer<String> listener) {}

    /** Returns the operations for recovering from lost quorum, or null for in-memory implementations. */
    default @Nullable QuorumRecovery recovery() {
        return null;
    }

    /** Returns the condition of this member's files. Does no I/O and takes no Raft lock. */
    default StorageStatus storage() {
        return StorageStatus.HEALTHY;
    }

    default DiskHealth disk() {
        return DiskHealth.IN_MEMORY;
    }

    /** Returns whether this member leads, and has for seconds committed none of its waiting entries. Does not block. */
    default boolean isCommitStuck() {
        return false;
    }

    /** Returns the report from which this member's {@link VoterState} follows. Does no I/O and takes no Raft lock. */
    default StorageReport storageReport() {
        StorageStatus files = storage();
        return new StorageReport(
                disk().isStalled(),
                disk().pending().toMillis(),
                files.phase() == StorageStatus.Phase.WAITING,
                files.phase() == StorageStatus.Phase.CATCHING_UP,
                files.damage(),
                files.setAside().stream().map(Path::toString).toList(),
                files.snapshotError(),
                disk().isSlow(),
                isCommitStuck());
    }

    /**
     * Commits an entry that changes nothing, because an idle cluster does not notice a bad disk. Completes no sooner than
     * a member whose disk is too slow reports that, and fails unless this member commits within the election timeout.
     *
     * @return an index that the log of every working member has reached; 0 for in-memory implementations
     */
    default Reply<Long> commitTrialEntry() {
        return Reply.of(0L);
    }

    /**
     * Passes on what autopilot knows about the other voters.
     *
     * @param preferred limits a leadership transfer without a target; an empty list lifts the limit
     * @param impaired the voters that respond but are not {@linkplain VoterState working}
     */
    default void preferSuccessors(List<String> preferred, List<String> impaired) {}

    /**
     * Gives up this member's data, which differs from that of an agreeing majority. The member leaves Raft at once, and
     * its server restarts to copy the leader's data. Has no effect on in-memory implementations.
     */
    default void repair(String reason) {}

    /** Like {@link #repair}, but the server exits and keeps its data. */
    default void halt(String reason) {}

    /** Returns the voters and non-voters of the latest configuration in the log. */
    List<Member> members();

    /** Adds a member, or promotes an existing member to voter. */
    Reply<Void> addMember(Member member);

    /** Demotes a voter to non-voter. */
    Reply<Void> demoteMember(String id);

    Reply<Void> removeMember(String id);

    /**
     * Transfers leadership to a member, or to the most up-to-date member if {@code id} is empty. Completes when this
     * member is no longer the leader.
     */
    Reply<Void> transferLeadership(String id);

    /** Takes a Raft snapshot now and compacts the log. */
    Reply<Void> takeSnapshot();

    /**
     * Configures automatic Raft snapshots. Has no effect on in-memory implementations.
     *
     * @param interval how often to check whether a snapshot is due
     * @param threshold the number of entries since the last snapshot that triggers a new one
     */
    default void configureSnapshots(Duration interval, long threshold) {}

    /** Sets the election timeout. Has no effect on implementations without timeouts. */
    default void electionTimeout(Duration timeout) {}

    /** Returns the election timeout, or zero for implementations without timeouts. */
    default Duration electionTimeout() {
        return Duration.ZERO;
    }

    /**
     * Returns the heartbeat interval, which is how long an idle leader may be silent. Zero if there are no heartbeats.
     */
    default Duration heartbeatInterval() {
        return Duration.ZERO;
    }

    /** Returns the statistics for {@code info} and {@code agent/self}, under Consul's names. */
    RaftStats stats();

    /**
     * Returns the milliseconds since the last contact with a leader: 0 on the leader, and -1 if there has been no
     * contact. A former leader was in contact with one until it stepped down. Cheap to call.
     */
    long lastContactMillis();

    /**
     * Returns whether this follower has applied the writes that were acknowledged before it started. Until then, its
     * state may be empty or arbitrarily old. Meaningful once it has seen a leader, and never reverts to false.
     */
    boolean hasCaughtUp();

    /**
     * Stops this member. Pending replies complete with {@link Submission.Unknown}. Blocks until all files are closed.
     * Idempotent.
     */
    @Override
    void close();
}
