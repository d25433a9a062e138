package dev.praetor.consensus.local;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.GuardedListener;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.Proposal;
import dev.praetor.consensus.RaftStats;
import dev.praetor.consensus.SerialLoop;
import dev.praetor.consensus.Submission;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.state.Applied;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An in-memory member of a {@link LocalCluster}. It acknowledges a write once the write has reached a quorum.
 *
 * <p>Callers queue proposals. A single loop on the member's executor takes up to {@value #BATCH} at a time, appends
 * them to the cluster's log, applies the committed entries, publishes one snapshot, notifies the listener once, and
 * completes the proposals. The state machine and the collections are confined to that loop.
 */
public final class LocalConsensus implements Consensus {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private static final int BATCH = 1024;
    /** The limit on pending proposals. Further proposals are rejected. */
    private static final int CAPACITY = 16_384;

    private static final String NOT_LEADER = "node is not the leader";
    private static final String SHUTDOWN = "raft is already shutdown";

    /** A committed proposal. */
    private record AppendedProposal(long index, Proposal proposal) {}

    private record Completion(Proposal proposal, Submission submission) {}

    private final String id;
    private final LocalCluster cluster;
    private final StateMachine machine;
    private final GuardedListener listener;
    private final SerialLoop loop;
    private final LeadershipFeed feed;
    private final Runnable stopExecutor;
    private final long committedAtStart;

    private final Queue<Proposal> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger inFlight = new AtomicInteger();
    /** Proposals held until this leader can reach a quorum. All belong to {@link #waitingTerm}. */
    private final List<Proposal> waiting = new ArrayList<>();

    private final ArrayDeque<AppendedProposal> appended = new ArrayDeque<>();
    private long waitingTerm;

    private volatile LocalCluster.Published published;
    private volatile long snapshotIndex;
    private volatile long snapshotTerm;
    private volatile boolean closed;

    private LocalConsensus(
            String id,
            LocalCluster cluster,
            StateMachine machine,
            CommitListener listener,
            Executor executor,
            Runnable stopExecutor) {
        this.id = id;
        this.cluster = cluster;
        this.machine = machine;
        this.listener = new GuardedListener(listener);
        this.stopExecutor = stopExecutor;
        committedAtStart = cluster.highestCommitIndex();
        Executor whileOpen = task -> execute(executor, task);
        loop = new SerialLoop(whileOpen, this::work);
        feed = new LeadershipFeed(whileOpen);
        published = new LocalCluster.Published(machine.snapshot(), 0, 0);
    }

    /** Starts a member on an executor, which may be shared. It becomes leader or follower once the executor runs it. */
    public static LocalConsensus start(
            String id, LocalCluster cluster, StateMachine machine, CommitListener listener, Executor executor) {
        LocalConsensus member = new LocalConsensus(id, cluster, machine, listener, executor, () -> {});
        cluster.join(member);
        return member;
    }

    /**
     * Starts a single-member cluster on its own apply thread, as used by the dev agent. It becomes leader immediately,
     * in term 2.
     */
    public static LocalConsensus singleNode(
            Member self, StateMachine machine, CommitListener listener, Clock clock, Timers timers) {
        LocalCluster cluster = new LocalCluster(List.of(self), clock, timers, Duration.ofSeconds(1));
        ApplyThread thread = new ApplyThread("apply");
        LocalConsensus member = new LocalConsensus(self.id(), cluster, machine, listener, thread, thread::stop);
        cluster.join(member);
        return member;
    }

    String id() {
        return id;
    }

    long appliedIndex() {
        return published.raftIndex();
    }

    void wake() {
        loop.wake();
    }

    /** Runs the task on the calling thread after close, because the executor may have stopped. */
    private void execute(Executor executor, Runnable task) {
        if (closed) {
            task.run();
            return;
        }
        try {
            executor.execute(task);
        } catch (RejectedExecutionException stopped) {
            task.run();
        }
    }

    /** Does nothing, because an in-memory cluster is created with its members. */
    @Override
    public boolean bootstrap(List<Member> voters) {
        return false;
    }

    @Override
    public boolean hasCaughtUp() {
        return appliedIndex() >= committedAtStart;
    }

    @Override
    public long lastContactMillis() {
        return cluster.lastContactMillis(id);
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        if (closed) {
            return Reply.of(new Submission.NotAccepted(SHUTDOWN));
        }
        if (inFlight.incrementAndGet() > CAPACITY) {
            inFlight.decrementAndGet();
            return Reply.of(new Submission.NotAccepted(
                    "Raft is overloaded: " + CAPACITY + " commands are waiting to be applied"));
        }
        Proposal proposal = new Proposal(command, expectedTerm);
        queue.add(proposal);
        loop.wake();
        return proposal.reply();
    }

    private void work() {
        if (closed) {
            shutDown();
            return;
        }
        try {
            do {
                followLeadership();
                propose();
            } while (advance());
        } catch (RuntimeException e) {
            // The command may be half applied, and continuing would spread the corrupt state.
            LOG.error("stopping this member: failed to apply a command", e);
            closed = true;
            cluster.leave(this);
            shutDown();
        }
    }

    private void followLeadership() {
        Leadership leadership = cluster.leadership(id, appliedIndex());
        if (!waiting.isEmpty() && !(leadership.leaderId().equals(id) && leadership.term() == waitingTerm)) {
            failAll(waiting, new Submission.Unknown("leadership lost while committing log"));
        }
        feed.publish(leadership);
    }

    /** Appends queued proposals, and those that were waiting for a quorum, to the log. */
    private void propose() {
        Leadership leadership = feed.latest();
        boolean leads = leadership.leaderId().equals(id);
        waitingTerm = leadership.term();
        List<Proposal> failed = new ArrayList<>();
        for (int taken = 0; taken < BATCH; taken++) {
            Proposal proposal = queue.poll();
            if (proposal == null) {
                break;
            }
            if (leads && proposal.allowsTerm(leadership.term())) {
                waiting.add(proposal);
            } else {
                failed.add(proposal);
            }
        }
        failAll(failed, new Submission.NotAccepted(leads ? "the leader's term changed" : NOT_LEADER));
        if (waiting.isEmpty()) {
            return;
        }
        long first = cluster.append(id, waitingTerm, waiting);
        if (first > 0) {
            for (Proposal proposal : waiting) {
                appended.add(new AppendedProposal(first++, proposal));
            }
            waiting.clear();
        }
    }

    private void failAll(List<Proposal> proposals, Submission submission) {
        List<Proposal> failed = List.copyOf(proposals);
        proposals.clear();
        for (Proposal proposal : failed) {
            inFlight.decrementAndGet();
            proposal.complete(submission);
        }
    }

    /** Applies committed entries. Returns false if there is no more work. */
    private boolean advance() {
        switch (cluster.next(id, appliedIndex(), BATCH)) {
            case LocalCluster.Step.Idle _ -> {
                return !queue.isEmpty();
            }
            case LocalCluster.Step.Apply step -> apply(step.entries());
            case LocalCluster.Step.Install step -> install(step.source().published);
        }
        cluster.applied();
        return true;
    }

    private void apply(List<LocalEntry> entries) {
        List<ChangeSet> changes = new ArrayList<>(entries.size());
        List<Completion> completions = new ArrayList<>(entries.size());
        try {
            for (LocalEntry entry : entries) {
                apply(entry, changes, completions);
            }
        } catch (RuntimeException e) {
            completions.forEach(completion -> completion.proposal().complete(new Submission.Unknown(SHUTDOWN)));
            throw e;
        }
        publish(entries.getLast(), changes);
        inFlight.addAndGet(-completions.size());
        for (Completion completion : completions) {
            completion.proposal().complete(completion.submission());
        }
    }

    private void publish(LocalEntry last, List<ChangeSet> changes) {
        StateSnapshot snapshot = machine.snapshot();
        published = new LocalCluster.Published(snapshot, last.index(), last.term());
        if (!changes.isEmpty()) {
            listener.committed(snapshot, ChangeSet.merged(changes));
        }
    }

    private void apply(LocalEntry entry, List<ChangeSet> changes, List<Completion> completions) {
        if (entry.command() == null) {
            return;
        }
        if (entry.command().type() == MessageType.RESTORE && !changes.isEmpty()) {
            // A restore may replace the state, so publish the earlier changes first.
            publish(new LocalEntry(entry.index() - 1, published.raftTerm(), null), changes);
            changes.clear();
        }
        long begin = System.nanoTime();
        Applied applied = machine.apply(entry.index(), entry.command());
        changes.add(applied.changes());
        if (applied.replaced()) {
            publish(entry, List.of());
            listener.restored(published.snapshot(), entry.command());
        }
        Proposal proposal = takeLocalProposal(entry.index());
        long waited = proposal == null ? -1 : proposal.waitedNanos(begin);
        listener.applied(entry.command(), waited, System.nanoTime() - begin);
        if (proposal != null) {
            completions.add(new Completion(
                    proposal, new Submission.Applied(machine.clientIndex(entry.index()), applied.result())));
        }
    }

    private @Nullable Proposal takeLocalProposal(long index) {
        AppendedProposal first = appended.peekFirst();
        if (first == null || first.index() != index) {
            return null;
        }
        appended.removeFirst();
        return first.proposal();
    }

    private void install(LocalCluster.Published state) {
        machine.restore(state.snapshot());
        published = state;
        listener.replaced(state.snapshot());
        List<Proposal> covered = new ArrayList<>();
        while (!appended.isEmpty() && appended.getFirst().index() <= state.raftIndex()) {
            covered.add(appended.removeFirst().proposal());
        }
        failAll(covered, new Submission.Unknown("leadership lost while committing log"));
    }

    private void shutDown() {
        feed.publish(new Leadership(feed.latest().term(), "", false));
        List<Proposal> pending = new ArrayList<>(waiting);
        waiting.clear();
        appended.forEach(entry -> pending.add(entry.proposal()));
        appended.clear();
        for (Proposal proposal = queue.poll(); proposal != null; proposal = queue.poll()) {
            pending.add(proposal);
        }
        failAll(pending, new Submission.Unknown(SHUTDOWN));
    }

    @Override
    public Reply<Void> readIndex() {
        Leadership leadership = feed.latest();
        // A leader publishes each write before acknowledging it, so there is nothing to wait for.
        boolean confirmed = !closed && leadership.leading() && cluster.confirms(id, leadership.term());
        return confirmed ? Reply.done() : notLeader(NOT_LEADER);
    }

    private static Reply<Void> notLeader(String message) {
        return Reply.failed(new NotLeaderException(message));
    }

    @Override
    public StateSnapshot snapshot() {
        return published.snapshot();
    }

    @Override
    public Leadership leadership() {
        Leadership leadership = feed.latest();
        return closed ? new Leadership(leadership.term(), "", false) : leadership;
    }

    @Override
    public void onLeadership(Consumer<Leadership> consumer) {
        feed.listen(consumer);
    }

    @Override
    public List<Member> members() {
        return cluster.members();
    }

    @Override
    public Reply<Void> addMember(Member member) {
        return change(new Reconfiguration.Add(member));
    }

    @Override
    public Reply<Void> demoteMember(String memberId) {
        return change(new Reconfiguration.Demote(memberId));
    }

    @Override
    public Reply<Void> removeMember(String memberId) {
        return change(new Reconfiguration.Remove(memberId));
    }

    private Reply<Void> change(Reconfiguration reconfiguration) {
        return asLeader(term -> cluster.reconfigure(id, term, reconfiguration));
    }

    @Override
    public Reply<Void> transferLeadership(String memberId) {
        return asLeader(term -> cluster.transfer(id, term, memberId));
    }

    /** A leader operation that returns an error message, or null on success. */
    private interface LeaderAction {
        @Nullable
        String run(long term);
    }

    private Reply<Void> asLeader(LeaderAction action) {
        Leadership leadership = feed.latest();
        if (closed || !leadership.leaderId().equals(id)) {
            return notLeader(NOT_LEADER);
        }
        String error = action.run(leadership.term());
        if (error == null) {
            return Reply.done();
        }
        return error.equals(NOT_LEADER) ? notLeader(NOT_LEADER) : Reply.failed(new IllegalArgumentException(error));
    }

    @Override
    public Reply<Void> takeSnapshot() {
        LocalCluster.Published state = published;
        snapshotIndex = state.raftIndex();
        snapshotTerm = state.raftTerm();
        cluster.truncate();
        return Reply.done();
    }

    @Override
    public RaftStats stats() {
        Leadership leadership = feed.latest();
        LocalCluster.Published state = published;
        long lastIndex = Math.max(cluster.commitIndex(id), state.raftIndex());
        return new RaftStats(
                stateName(leadership),
                leadership.term(),
                lastIndex,
                cluster.lastTerm(),
                lastIndex,
                state.raftIndex(),
                inFlight.get(),
                snapshotIndex,
                snapshotTerm,
                cluster.lastContactMillis(id));
    }

    private String stateName(Leadership leadership) {
        if (closed) {
            return "Shutdown";
        }
        if (leadership.leaderId().equals(id)) {
            return "Leader";
        }
        return leadership.leaderId().isEmpty() ? "Candidate" : "Follower";
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        cluster.leave(this);
        loop.wake();
        stopExecutor.run();
    }
}
