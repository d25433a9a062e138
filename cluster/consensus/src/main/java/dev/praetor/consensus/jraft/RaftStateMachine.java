package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.Bytes;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.task.Tasks;
import dev.praetor.consensus.CommandCodec;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.GuardedListener;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.state.Applied;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JRaft's state machine adapter. It runs on the apply thread, which owns the state machine. For each batch of entries
 * it publishes one snapshot, notifies the listener once, and then completes the proposals. It also saves and loads Raft
 * snapshots and tracks leadership.
 */
final class RaftStateMachine extends StateMachineAdapter {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private final String memberId;
    private final StateMachine machine;
    private final GuardedListener listener;
    private final RaftFiles files;
    private final ChunkAssembler chunks = new ChunkAssembler();
    private final LeadershipFeed feed;
    private final RaftObserver observer;
    private final FatalErrorHandler fatal;
    private final Consumer<Position> onPublished;
    private final Runnable restored;

    private final ApplyBatch batch = new ApplyBatch();
    private final PublishedState published;
    private volatile Checkpoint checkpoint;
    private volatile long appliedIndex;
    private volatile long appliedTerm;
    private volatile long snapshotIndex;
    private volatile long snapshotTerm;
    /** The index of the last entry that replaced the whole state, or 0 if there was none since startup. */
    private volatile long restoredIndex;
    /** The first fatal error. */
    @GuardedBy("this")
    private @Nullable String failure;

    @GuardedBy("this")
    private boolean started;

    /**
     * @param onPublished called on the apply thread with the last entry of each batch, once readers can see it
     * @param restored called on the apply thread after a command replaces the whole state
     */
    RaftStateMachine(
            String memberId,
            StateMachine machine,
            CommitListener listener,
            RaftFiles files,
            LeadershipFeed feed,
            RaftObserver observer,
            FatalErrorHandler fatal,
            Consumer<Position> onPublished,
            Runnable restored) {
        this.memberId = memberId;
        this.machine = machine;
        this.listener = new GuardedListener(listener);
        this.files = files;
        this.feed = feed;
        this.observer = observer;
        this.fatal = fatal;
        this.onPublished = onPublished;
        this.restored = restored;
        published = new PublishedState(machine.snapshot());
        checkpoint = new Checkpoint(published(), chunks.partial(), 0);
    }

    /** The state after the entry at {@code index}, from which another thread can replay the rest of the log. */
    record Checkpoint(StateSnapshot state, PartialCommand partial, long index) {}

    Checkpoint checkpoint() {
        return checkpoint;
    }

    StateSnapshot published() {
        return published.get();
    }

    long appliedIndex() {
        return appliedIndex;
    }

    long snapshotIndex() {
        return snapshotIndex;
    }

    long snapshotTerm() {
        return snapshotTerm;
    }

    /** Returns whether a restart would replay a restore from the log, because no snapshot has been taken since. */
    boolean isRestoreInLog() {
        return restoredIndex > snapshotIndex;
    }

    @Override
    public void onApply(Iterator entries) {
        long before = appliedIndex;
        long index = before;
        try {
            while (entries.hasNext()) {
                index = entries.getIndex();
                apply(entries);
                appliedTerm = entries.getTerm();
                appliedIndex = index;
                entries.next();
                // After a restart, JRaft passes the whole log in one call.
                if (entries.hasNext() && (restoredIndex == index || batch.isFull())) {
                    finishBatch();
                }
            }
        } catch (RuntimeException | Error e) {
            fail("cannot apply entry " + index + " of the Raft log: " + e.getMessage(), e);
            entries.setErrorAndRollback(1, new Status(RaftError.ESTATEMACHINE, "entry %d: %s", index, e));
        }
        finishBatch();
        if (restoredIndex > before) {
            restored.run();
        }
    }

    private void finishBatch() {
        Position last = new Position(appliedIndex, appliedTerm);
        files.mark.applied(last);
        publish();
        onPublished.accept(last);
        checkpoint = new Checkpoint(published(), chunks.partial(), appliedIndex);
    }

    private void apply(Iterator entries) {
        ProposalClosure closure = entries.done() instanceof ProposalClosure proposalClosure ? proposalClosure : null;
        ByteBuffer entry = entries.getData();
        chunks.observeTerm(entries.getTerm());
        if (Chunks.isChunk(entry)) {
            byte[] assembled = chunks.add(entries.getTerm(), entry);
            if (assembled == null) {
                if (closure != null) {
                    closure.incomplete();
                }
                return;
            }
            entry = ByteBuffer.wrap(assembled);
        }
        // The proposer still has the command object, so only other members and replays need to decode it.
        Command command = closure == null ? decode(entry) : closure.proposal().command();
        if (command == null) {
            return;
        }
        if (command.type() == MessageType.RESTORE) {
            // A restore may replace the state, so publish the earlier changes first.
            publish();
        }
        long begin = System.nanoTime();
        Applied applied = machine.apply(entries.getIndex(), command);
        batch.add(entry.remaining(), applied.changes());
        if (applied.replaced()) {
            StateSnapshot snapshot = machine.snapshot();
            published.set(snapshot);
            listener.restored(snapshot, command);
            restoredIndex = entries.getIndex();
        }
        long waited = closure == null ? -1 : closure.proposal().waitedNanos(begin);
        listener.applied(command, waited, System.nanoTime() - begin);
        if (closure != null) {
            batch.addResponse(
                    closure, new Submission.Applied(machine.clientIndex(entries.getIndex()), applied.result()));
        }
    }

    private @Nullable Command decode(ByteBuffer data) {
        byte[] bytes = new byte[data.remaining()];
        data.get(data.position(), bytes);
        return CommandCodec.decode(machine.schema(), bytes);
    }

    private void publish() {
        if (batch.isEmpty()) {
            return;
        }
        StateSnapshot snapshot = machine.snapshot();
        published.set(snapshot);
        listener.committed(snapshot, batch.changes());
        batch.complete();
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        Map<Bytes, Duration> lockDelays = new HashMap<>();
        listener.saveLockDelays(lockDelays);
        SnapshotContent content = new SnapshotContent(published(), chunks.partial(), lockDelays);
        long index = appliedIndex;
        long term = appliedTerm;
        // Encoding takes seconds, and on a small machine there may be only one carrier for all virtual threads.
        Thread.ofPlatform().daemon().name("raft-snapshot").start(() -> {
            long begin = System.nanoTime();
            listener.beforeSnapshot();
            Status status = save(content, writer.getCurrentMeta());
            if (status.isOk()) {
                observer.snapshotWritten(System.nanoTime() - begin);
                snapshotIndex = index;
                snapshotTerm = term;
            }
            done.run(status);
        });
    }

    /** Never returns {@code EIO}, which JRaft treats as fatal. The log still has every entry. */
    private Status save(SnapshotContent content, SnapshotMeta meta) {
        try {
            files.snapshots.save(meta, content);
            return Status.OK();
        } catch (IOException cause) {
            return new Status(RaftError.EINTERNAL, "%s", cause.getMessage());
        } catch (RuntimeException cause) {
            // JRaft takes no further snapshots until it receives the status of this one.
            Tasks.failed("raft_snapshot", cause);
            return new Status(RaftError.EINTERNAL, "cannot write the snapshot: %s", cause);
        }
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        Path directory = Path.of(reader.getPath());
        long begin = System.nanoTime();
        try {
            SnapshotContent content = SnapshotContent.load(machine.schema(), directory, this::makeRoom);
            machine.restore(content.state());
            chunks.restore(content.partial());
            listener.loadLockDelays(content.lockDelays());
        } catch (IOException | RuntimeException cause) {
            published.set(machine.snapshot());
            fail("cannot read the Raft snapshot in " + directory + ": " + cause.getMessage(), cause);
            return false;
        }
        appliedIndex = reader.load().getLastIncludedIndex();
        appliedTerm = reader.load().getLastIncludedTerm();
        snapshotIndex = appliedIndex;
        snapshotTerm = appliedTerm;
        files.mark.applied(Position.of(reader.load()));
        StateSnapshot snapshot = machine.snapshot();
        published.set(snapshot);
        checkpoint = new Checkpoint(snapshot, chunks.partial(), appliedIndex);
        listener.replaced(snapshot);
        if (isStarted()) {
            LOG.atInfo().addKeyValue("index", appliedIndex).log("Installed remote snapshot");
        }
        observer.snapshotRead(System.nanoTime() - begin);
        return true;
    }

    /**
     * Drops the old state during a snapshot load, once the heap may be too small for both states. Reads then wait for
     * the new state. Garbage counts as used memory, because waiting needlessly is cheaper than repeated collections.
     */
    private void makeRoom() {
        if (HeapShare.free() < HeapShare.SNAPSHOT_INSTALL.bytes() && published.withdraw()) {
            LOG.info("pausing reads until the Raft snapshot is loaded, to free the memory of the previous state");
            machine.discard();
            listener.discarded();
        }
    }

    @Override
    public void onLeaderStart(long term) {
        feed.publish(new Leadership(term, memberId, true));
    }

    @Override
    public void onLeaderStop(Status status) {
        if (status.getRaftError() == RaftError.ERAFTTIMEDOUT) {
            LOG.atInfo().addKeyValue("term", feed.latest().term()).log("lost contact with a quorum, stepping down");
            observer.quorumContactLost();
        }
        feed.publish(new Leadership(feed.latest().term(), "", false));
    }

    @Override
    public void onStartFollowing(LeaderChangeContext context) {
        feed.publish(new Leadership(context.getTerm(), Peers.memberId(context.getLeaderId()), false));
    }

    @Override
    public void onStopFollowing(LeaderChangeContext context) {
        if (context.getStatus().getRaftError() == RaftError.ERAFTTIMEDOUT) {
            LOG.atInfo()
                    .addKeyValue("leader", Peers.memberId(context.getLeaderId()))
                    .addKeyValue("term", context.getTerm())
                    .log("lost contact with the leader");
            observer.leaderContactLost();
        }
        feed.publish(new Leadership(Math.max(context.getTerm(), feed.latest().term()), "", false));
    }

    @Override
    public void onError(RaftException error) {
        fail("fatal Raft error: " + error.getStatus().getErrorMsg(), error);
    }

    /**
     * Keeps the first failure, which is the root cause. During startup it is reported by {@link #started} instead of
     * the handler.
     */
    private synchronized void fail(String message, Throwable cause) {
        if (failure == null) {
            failure = message;
        }
        if (started) {
            fatal.fatal(message, cause);
        }
    }

    private synchronized boolean isStarted() {
        return started;
    }

    /** Sends later failures to the handler. Returns any failure that occurred during startup, or null. */
    synchronized @Nullable String started() {
        started = true;
        return failure;
    }

    @Override
    public void onShutdown() {
        feed.publish(new Leadership(feed.latest().term(), "", false));
    }
}
