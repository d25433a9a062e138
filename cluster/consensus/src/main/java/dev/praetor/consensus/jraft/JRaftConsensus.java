package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.ElectionTimeout;
import com.alipay.sofa.jraft.core.InitialCommit;
import com.alipay.sofa.jraft.core.LeaderLease;
import com.alipay.sofa.jraft.core.LogCache;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.ReadIndexService;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.core.UnlockedNode;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.CommandCodec;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.DiskHealth;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.Proposal;
import dev.praetor.consensus.QuorumRecovery;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.consensus.RaftStats;
import dev.praetor.consensus.StorageStatus;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.repair.ForkGuard;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import dev.praetor.consensus.jraft.repair.Repair;
import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import dev.praetor.consensus.jraft.rpc.CommitNotices;
import dev.praetor.consensus.jraft.rpc.FilteredTransport;
import dev.praetor.consensus.jraft.rpc.LeaderReachability;
import dev.praetor.consensus.jraft.rpc.LeadershipCheck;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.consensus.jraft.rpc.ReplicationCheck;
import dev.praetor.consensus.jraft.rpc.RequestDispatcher;
import dev.praetor.consensus.jraft.rpc.StartupBacklog;
import dev.praetor.consensus.jraft.rpc.TransportOptions;
import dev.praetor.consensus.jraft.snapshot.JRaftSnapshots;
import dev.praetor.consensus.jraft.storage.DiskWatch;
import dev.praetor.consensus.jraft.storage.MeasuredLog;
import dev.praetor.consensus.jraft.storage.MeasuredVotes;
import dev.praetor.consensus.jraft.storage.MetaFile;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import dev.praetor.consensus.jraft.storage.RocksLog;
import dev.praetor.consensus.jraft.storage.SyncSpeed;
import dev.praetor.consensus.jraft.storage.WatchedListener;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A durable Raft member: every acknowledged write is synced to disk on a quorum. Uses SOFAJRaft's {@link NodeImpl} with
 * Praetor's own transport and log storage.
 *
 * <p>A member that is the only voter becomes leader as soon as it starts.
 *
 * <p>This class exceeds 500 lines because it implements all of {@link Consensus} on one Raft node.
 */
public final class JRaftConsensus implements Consensus {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private static final int CAPACITY = 16_384;
    private static final String SHUTDOWN = "raft is already shutdown";

    private final Membership membership;
    private final ExecutorService events;
    private final LeadershipFeed feed;
    private final RaftStateMachine machine;
    private final RocksLog log;
    private final ClusterIdentity cluster;
    private final Generation generation;
    private final JRaftRecovery recovery;
    private final Repair repair;
    private final ForkGuard forks;
    private final SnapshotSchedule snapshots;
    private final LeaderContact contact;
    private final StartupBacklog backlog = new StartupBacklog();
    private final LeadershipTransfer transfer;
    private final LeaderHandover handover;
    private final CatchUp catchUp;
    private final ConfirmedReads reads;
    private final RaftTransport.Registration registration;
    private final PeerId self;
    private final NodeImpl node;
    private final Proposer proposer;
    private final CommitNotices notices;
    private final StallMonitor stalls;
    private final DiskWatch disk;
    private final CommitWatch commits = new CommitWatch();
    private final TrialEntry trial;

    private volatile List<String> bootstrapVoters;
    private volatile Duration electionTimeout;
    private volatile boolean closed;

    private JRaftConsensus(
            JRaftSettings settings,
            StateMachine state,
            CommitListener listener,
            RaftTransport network,
            AddressBook addresses,
            Timers timers,
            RaftObserver observer,
            FatalErrorHandler fatal) {
        Startup startup = Startup.run(settings, this::snapshotIndex, fatal);
        RaftFiles files = startup.files();
        String id = settings.self().id();
        events = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("raft-events").factory());
        feed = new LeadershipFeed(events);
        // Hung file operations may occupy every carrier of virtual threads.
        SyncSpeed speed = new SyncSpeed(
                settings.directory(),
                this::electionTimeout,
                System::nanoTime,
                task -> Thread.ofPlatform().daemon().name("sync-test").start(task));
        disk = new DiskWatch(settings.directory(), speed, feed, fatal);
        machine = new RaftStateMachine(
                id,
                state,
                new WatchedListener(listener, disk),
                files,
                feed,
                observer,
                fatal,
                this::applied,
                () -> events.execute(this::snapshotAfterRestore));
        self = Peers.peer(id);
        Path directory = settings.directory();
        MetaFile meta = files.meta;
        log = files.log;
        cluster = files.cluster;
        generation = startup.generation();
        repair = new Repair(files, network, timers, listener, fatal);
        PeersRecovery peers = startup.peers();
        meta.campaignOnlyIf(() -> repair.isIntact() && peers.isConfigured());
        RaftTransport transport = new FilteredTransport(
                network,
                (_, kind) -> generation.allows(kind, System.nanoTime()) && repair.allows(kind) && peers.isConfigured()
                        ? ""
                        : "the server is being repaired, or is checking for or taking part in a recovery from lost"
                                + " quorum");
        bootstrapVoters = files.isNew()
                ? settings.initialMembers().stream().map(Member::id).toList()
                : List.of();
        MeasuredLog measured = new MeasuredLog(log, () -> feed.latest().leading(), observer, disk);
        electionTimeout = settings.electionTimeout();
        stalls = new StallMonitor(timers, System::nanoTime, () -> electionTimeout, this::tick);
        BackoffOptions backoff =
                new BackoffOptions(meta::getTerm, () -> electionTimeout, System::nanoTime, this::voteAllowance);
        LongSupplier ledTerm = () -> isActingLeader() ? meta.getTerm() : 0;
        notices = new CommitNotices(id, transport, ledTerm, stalls::allowanceMillis, this::dataExecutor);
        TransportOptions options = EngineOptions.of(
                settings,
                transport,
                new Storages(
                        measured,
                        new MeasuredVotes(meta, self, observer, disk),
                        new JRaftSnapshots(files.snapshots, self.getEndpoint(), this::replaceDamagedSnapshot)),
                machine,
                backoff,
                stalls::allowanceMillis,
                notices);
        options.setInitialConf(EngineOptions.voters(repair.isIntact() ? bootstrapVoters : files.formerVoters()));
        NodeManager.getInstance().addAddress(self.getEndpoint());
        node = new NodeImpl(ReplicatorWakeUps.group(), self);
        log.onSynced(new LogCache(node, EngineOptions.LOG_CACHE_BYTES)::trim);
        snapshots = new SnapshotSchedule(settings, node, machine, files, timers, observer);
        forks = new ForkGuard(
                node, self, files, repair, feed::latest, generation::isAwaitingSnapshot, peers::startedGenerationAfter);
        membership = new Membership(node, settings.self(), addresses);
        transfer = new LeadershipTransfer(node, feed, timers, () -> electionTimeout);
        catchUp = new CatchUp(node, timers, settings.electionTimeout());
        Supplier<Duration> extendedTimeout = () -> electionTimeout.plusMillis(stalls.allowanceMillis());
        LeadershipCheck check = new LeadershipCheck(node, self, transport, extendedTimeout);
        reads = new ConfirmedReads(feed, meta, membership, check, observer);
        LeaderReachability reachability = new LeaderReachability(
                new RequestDispatcher(meta::getTerm, backlog, repair.andThen(forks)),
                node,
                self,
                transport,
                extendedTimeout);
        FastFailover failover = new FastFailover(
                node, self, meta, membership, transport, reachability, timers, id, () -> electionTimeout);
        ReplicationCheck replication =
                new ReplicationCheck(reachability, node, self, transport, extendedTimeout, this::isIdleVoter);
        handover = new LeaderHandover(ledTerm, replication, failover, reachability, transfer, timers, extendedTimeout);
        contact = new LeaderContact(replication, feed, failover::leaderClosed);
        cluster.connect(this::bootstrapVoters, voters -> events.execute(() -> applyBootstrap(voters)));
        registration = transport.serve(id, cluster, contact);
        proposer = new Proposer(node, registration.dataExecutor(), options.followers());
        trial = new TrialEntry(new UnlockedNode(node), proposer::append, timers, this::electionTimeout);
        boolean initialised = node.init(options);
        String cause = machine.started();
        if (!initialised || cause != null) {
            close();
            throw new ConsensusStartException(
                    cause == null
                            ? "cannot start Raft in " + directory + "; see the preceding log messages for the cause"
                            : cause,
                    null);
        }
        InitialCommit.correct(node, machine.snapshotIndex());
        ReadIndexService.stop(node);
        recovery = new JRaftRecovery(
                this,
                settings,
                node,
                proposer::append,
                generation,
                peers,
                cluster,
                transport,
                new LoggedState(log, directory, state.schema(), machine),
                forks);
        try {
            Identities.verify(settings, files, members(), fatal);
            recovery.applyPeersFile();
        } catch (ConsensusStartException rejected) {
            close();
            throw rejected;
        }
        PrivateFiles.restrictTree(directory);
        snapshots.start();
        repair.start(this::hasCaughtUp);
        recovery.start();
        stalls.start();
        handover.start();
    }

    /**
     * Starts a member. On return its log has been read, but there may be no leader yet.
     *
     * @throws ConsensusStartException if the data on disk is unusable, in which case nothing was changed
     */
    public static JRaftConsensus start(
            JRaftSettings settings,
            StateMachine state,
            CommitListener listener,
            RaftTransport transport,
            AddressBook addresses,
            Timers timers,
            RaftObserver observer,
            FatalErrorHandler fatal) {
        EngineOptions.disableBufferPool();
        return new JRaftConsensus(settings, state, listener, transport, addresses, timers, observer, fatal);
    }

    private void tick(long nowNanos) {
        generation.tick(nowNanos);
        disk.tick(nowNanos);
        commits.tick(nowNanos, new UnlockedNode(node).firstUncommitted());
        LeaderLease.endIfFollower(node);
        if (disk.isBypassed()) {
            proposer.abandonAll();
        }
    }

    private boolean isActingLeader() {
        return node.getNodeState() == State.STATE_LEADER && !disk.isBypassed();
    }

    private ScheduledExecutorService dataExecutor() {
        return registration.dataExecutor();
    }

    private void applied(Position last) {
        notices.applied(last.index(), last.term());
    }

    /** A follower's timeout already includes the allowance, so only a candidate's timer gets it. */
    private int voteAllowance() {
        return node.getNodeState() == State.STATE_CANDIDATE ? stalls.allowanceMillis() : 0;
    }

    private boolean isIdleVoter() {
        return !isDeposed()
                && generation.allows(RaftMessage.VOTE, System.nanoTime())
                && disk.pending().isZero();
    }

    private long snapshotIndex() {
        return machine.snapshotIndex();
    }

    @Override
    public void configureSnapshots(Duration interval, long threshold) {
        snapshots.configure(interval, threshold);
    }

    /** Takes a snapshot after a restore, so that a restart does not replay the restore from the log. */
    private void snapshotAfterRestore() {
        if (!closed && !generation.isLeadingRecovery()) {
            snapshots.takeOrWarn();
        }
    }

    /** JRaft takes no second snapshot at one index, so an idle leader needs a new entry first. */
    private void replaceDamagedSnapshot() {
        proposer.append(CommandCodec.noOp());
        snapshots.hurry();
    }

    @Override
    public StorageStatus storage() {
        return repair.status();
    }

    @Override
    public DiskHealth disk() {
        return disk;
    }

    @Override
    public boolean isCommitStuck() {
        return commits.isStuck();
    }

    @Override
    public Reply<Long> commitTrialEntry() {
        return asLeader(trial::commit);
    }

    @Override
    public void preferSuccessors(List<String> preferred, List<String> impaired) {
        transfer.prefer(preferred, impaired);
    }

    @Override
    public void repair(String reason) {
        repair.request(reason);
    }

    @Override
    public void halt(String reason) {
        repair.halt(reason);
    }

    @Override
    public boolean bootstrap(List<Member> voters) {
        return !closed
                && isNew()
                && cluster.bootstrap(voters)
                && applyBootstrap(voters.stream().map(Member::id).toList());
    }

    /** Returns whether this member has neither a log nor a configuration. */
    private boolean isNew() {
        return repair.isIntact() && logPositions().last() == 0 && members().isEmpty();
    }

    private synchronized boolean applyBootstrap(List<String> voters) {
        if (closed || !isNew()) {
            return false;
        }
        Status status = node.resetPeers(EngineOptions.voters(voters));
        if (!status.isOk()) {
            LOG.error("failed to bootstrap the cluster: {}", status.getErrorMsg());
            return false;
        }
        bootstrapVoters = List.copyOf(voters);
        return true;
    }

    /** Returns the voters that this member bootstraps with, or none once its log has entries. Takes no JRaft lock. */
    private List<String> bootstrapVoters() {
        return log.hasEntries() ? List.of() : bootstrapVoters;
    }

    @Override
    public Duration electionTimeout() {
        return electionTimeout;
    }

    @Override
    public void electionTimeout(Duration timeout) {
        if (!closed && !timeout.equals(electionTimeout)) {
            electionTimeout = timeout;
            ElectionTimeout.reset(node, (int) timeout.toMillis());
        }
    }

    @Override
    public boolean hasCaughtUp() {
        return backlog.isApplied(() -> logPositions().applied());
    }

    @Override
    public long lastContactMillis() {
        // Heartbeats may still arrive, but they no longer bring the state up to date.
        return disk.isBypassed() ? Math.max(contact.millis(), disk.pending().toMillis()) : contact.millis();
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        if (closed) {
            return Reply.of(new Submission.NotAccepted(SHUTDOWN));
        }
        if (!generation.writes().isOpen()) {
            return generation.writes().defer(() -> apply(command, expectedTerm));
        }
        if (isDeposed() || disk.isBypassed() || (recovery.mustSkipIndexes() && !recovery.skipLostIndexes())) {
            return Reply.of(Submission.NotAccepted.NOT_LEADER);
        }
        if (disk.rejectsWrites()) {
            return Reply.of(new Submission.NotAccepted("the leader's disk has stalled; run \"praetor doctor\""));
        }
        if (proposer.inFlight() >= CAPACITY) {
            return Reply.of(new Submission.NotAccepted(
                    "Raft is overloaded: " + CAPACITY + " commands are waiting to be applied"));
        }
        Proposal proposal = new Proposal(command, expectedTerm);
        proposer.propose(proposal);
        return proposal.reply();
    }

    @Override
    public Reply<Void> readIndex() {
        return closed || isDeposed() ? Statuses.notLeader() : reads.confirm();
    }

    /** Returns whether this member must not act as the leader, even if its own log says that it is. */
    private boolean isDeposed() {
        return !repair.isIntact() || forks.isOutvoted();
    }

    @Override
    public boolean mustConfirm(QueryOptions options) {
        return options.requireConsistent()
                || ((stalls.isExtending() || isDeposed())
                        && !options.allowStale()
                        && feed.latest().leading());
    }

    @Override
    public StateSnapshot snapshot() {
        return machine.published();
    }

    @Override
    public Leadership leadership() {
        Leadership current = feed.latest();
        return closed ? new Leadership(current.term(), "", false) : current;
    }

    @Override
    public void onLeadership(Consumer<Leadership> listener) {
        feed.listen(listener);
    }

    @Override
    public void onCluster(Consumer<String> listener) {
        cluster.onName(listener);
    }

    @Override
    public QuorumRecovery recovery() {
        return recovery;
    }

    @Override
    public List<Member> members() {
        return membership.members();
    }

    @Override
    public Reply<Void> addMember(Member member) {
        if (generation.isLeadingRecovery()) {
            return Reply.failed(new IllegalStateException("the recovery from lost quorum is not complete yet"));
        }
        return asLeader(() -> forks.admit(member.id()).then(_ -> catchUp.runUntil(membership.add(member))));
    }

    @Override
    public Reply<Void> demoteMember(String id) {
        return asLeader(() -> membership.demote(id));
    }

    @Override
    public Reply<Void> removeMember(String id) {
        return asLeader(() -> membership.remove(id));
    }

    private <T> Reply<T> asLeader(Supplier<Reply<T>> action) {
        return closed || isDeposed() || !feed.latest().leading() ? Statuses.notLeader() : action.get();
    }

    @Override
    public Reply<Void> transferLeadership(String id) {
        return asLeader(() -> transfer.transferTo(id));
    }

    @Override
    public Reply<Void> takeSnapshot() {
        PendingReply<Void> reply = new PendingReply<>();
        snapshots.take(status -> Statuses.finish(status, reply));
        return reply;
    }

    @Override
    public Duration heartbeatInterval() {
        return electionTimeout.dividedBy(EngineOptions.HEARTBEATS_PER_ELECTION_TIMEOUT);
    }

    @Override
    public RaftStats stats() {
        Leadership current = feed.latest();
        UnlockedNode.Positions positions = logPositions();
        return new RaftStats(
                stateName(),
                current.term(),
                positions.last(),
                lastTerm(positions.last(), current.term()),
                positions.committed(),
                positions.applied(),
                proposer.inFlight(),
                machine.snapshotIndex(),
                machine.snapshotTerm(),
                contact.millis());
    }

    /** Returns the term of the last entry. An entry that is not on disk yet is in the current term. */
    private long lastTerm(long index, long currentTerm) {
        if (index == machine.snapshotIndex()) {
            return machine.snapshotTerm();
        }
        LogEntry entry = closed || disk.isStalled() ? null : log.getEntry(index);
        return entry == null ? currentTerm : entry.getId().getTerm();
    }

    private UnlockedNode.Positions logPositions() {
        return new UnlockedNode(node).positions(machine.appliedIndex());
    }

    private String stateName() {
        if (closed) {
            return "Shutdown";
        }
        return switch (node.getNodeState()) {
            case STATE_LEADER, STATE_TRANSFERRING -> "Leader";
            case STATE_CANDIDATE -> "Candidate";
            case STATE_FOLLOWER, STATE_UNINITIALIZED -> "Follower";
            case STATE_ERROR, STATE_SHUTTING, STATE_SHUTDOWN, STATE_END -> "Shutdown";
        };
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        repair.close();
        snapshots.stop();
        stalls.stop();
        handover.stop();
        proposer.close();
        registration.close();
        node.shutdown();
        try {
            node.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        NodeManager.getInstance().removeAddress(self.getEndpoint());
        events.shutdown();
    }
}
