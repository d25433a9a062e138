package dev.praetor.consensus.jraft;

import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.storage.RecoveryFiles;
import dev.praetor.consensus.jraft.storage.Remedies;
import dev.praetor.model.recovery.RecoveryDecision;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which Raft messages and writes a member may handle, given what it knows about recoveries from lost quorum.
 * The package {@code dev.praetor.server.recovery} has the design note. Loaded before Raft starts. Thread-safe.
 */
final class Generation {
    /**
     * A member that has not run for this long was paused, and the cluster may have been recovered meanwhile. The value
     * must be shorter than a recovery takes, and much longer than the interval between calls of {@link #tick}.
     */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(5);

    private final JRaftSettings settings;
    private final RecoveryFiles files;
    private final LongSupplier snapshotIndex;
    private final FatalErrorHandler fatal;
    private final WriteGate writes = new WriteGate();
    private volatile RecoveryFiles.@Nullable Stored recovery;

    /** Blocks votes only. Set at startup and after a sign of a recovery, until that has been checked. */
    private volatile boolean electionsSuspended;

    private volatile boolean retired;

    /** Blocks all messages after a pause, until the check for a recovery has ended. */
    private volatile boolean resuming;

    /** Blocks all messages while gossip reports a recovery that no server has confirmed or disproved. */
    private volatile boolean isolated;

    private volatile boolean hasExchangedMessages;
    private volatile long lastActiveNanos;
    private volatile Runnable onSuspicion = () -> {};

    /**
     * @param snapshotIndex supplies the index of the member's latest Raft snapshot
     * @throws ConsensusStartException if the cluster was recovered without this member
     */
    Generation(
            JRaftSettings settings,
            boolean wasRetired,
            RecoveryFiles.@Nullable Stored stored,
            LongSupplier snapshotIndex,
            FatalErrorHandler fatal) {
        this.settings = settings;
        this.snapshotIndex = snapshotIndex;
        this.fatal = fatal;
        files = new RecoveryFiles(settings.directory(), fatal);
        if (wasRetired) {
            throw new ConsensusStartException(retirementMessage(), null);
        }
        recovery = stored;
        electionsSuspended = settings.guardedStart();
    }

    private String retirementMessage() {
        Path directory = settings.directory().toAbsolutePath();
        return "the cluster was recovered from lost quorum without this server, which has kept its own data; to set"
                + " that aside and rejoin, run " + Remedies.repair(directory) + ", or empty its"
                + " data directory " + directory.getParent() + " to join as a new server. To keep its data instead, see"
                + " docs/operate/failures/split-cluster.md#abandon-a-recovery";
    }

    /**
     * Returns whether the member may send or handle a message. A survivor that still has the old configuration takes
     * part in no election; the new leader's snapshot replaces that configuration.
     */
    boolean allows(RaftMessage kind, long nowNanos) {
        boolean wasSilent = hasExchangedMessages && nowNanos - lastActiveNanos > MAX_SILENCE.toNanos();
        if (wasSilent && settings.guardedStart()) {
            // The process was frozen, perhaps together with a majority that can still commit.
            resuming = true;
            writes.hold();
            suspect();
        }
        lastActiveNanos = nowNanos;
        hasExchangedMessages = true;
        if (retired || resuming || isolated || isLeadingRecovery()) {
            return false;
        }
        return kind != RaftMessage.VOTE || (!electionsSuspended && !isAwaitingSnapshot());
    }

    /** Returns whether this member has survived a recovery, and still has its data from before. */
    boolean isAwaitingSnapshot() {
        RecoveryDecision decision = decision();
        return decision != null && snapshotIndex.getAsLong() <= decision.lastIndex();
    }

    /**
     * Records that the process is running. Without ticks, a candidate that sends nothing during a long backoff would
     * seem to have been paused. A tick after a real pause is ignored, so that {@link #allows} still detects the pause.
     */
    void tick(long nowNanos) {
        if (nowNanos - lastActiveNanos <= MAX_SILENCE.toNanos()) {
            lastActiveNanos = nowNanos;
        }
    }

    @Nullable
    RecoveryDecision decision() {
        RecoveryFiles.Stored stored = recovery;
        return stored == null ? null : stored.decision();
    }

    /** Returns whether this member is the leader of a recovery that is not complete. */
    boolean isLeadingRecovery() {
        RecoveryFiles.Stored stored = recovery;
        return stored != null
                && !stored.complete()
                && stored.decision().leader().equals(settings.self().id());
    }

    void onSuspicion(Runnable listener) {
        onSuspicion = listener;
    }

    /** Suspends elections until the listener has checked for a recovery. */
    void suspect() {
        suspendElections();
        onSuspicion.run();
    }

    void suspendElections() {
        electionsSuspended = true;
    }

    void allowElections() {
        electionsSuspended = false;
    }

    void isolate() {
        isolated = true;
        writes.reject("gossip reports that the cluster was recovered from lost quorum without this server");
    }

    /**
     * Ends all restrictions, unless the member has retired. It is not synchronized, because it runs the held writes.
     */
    void clearSuspicion() {
        if (retired) {
            return;
        }
        electionsSuspended = false;
        isolated = false;
        resuming = false;
        writes.open();
    }

    /** Returns the gate for writes. Filtering messages is not enough, because a sole voter commits without any. */
    WriteGate writes() {
        return writes;
    }

    synchronized void begin(RecoveryDecision decision) {
        save(new RecoveryFiles.Stored(decision, false));
    }

    /** Records that this member has finished leading a recovery, unless a later recovery has replaced the decision. */
    synchronized void complete(RecoveryDecision decision) {
        if (decision.equals(decision())) {
            save(new RecoveryFiles.Stored(decision, true));
        }
    }

    private void save(RecoveryFiles.Stored stored) {
        files.save(stored);
        recovery = stored;
    }

    /** Drops the decision of a member whose log is gone, or that {@code peers.json} has moved to a later generation. */
    synchronized void forget() {
        files.delete();
        recovery = null;
    }

    /**
     * Stops this member. A marker file keeps it from starting with its data, even if no survivor is reachable then.
     */
    synchronized void retire(String newerCluster) {
        retired = true;
        writes.reject("the cluster was recovered from lost quorum without this server");
        files.markSuperseded(newerCluster);
        fatal.fatal(retirementMessage(), null);
    }
}
