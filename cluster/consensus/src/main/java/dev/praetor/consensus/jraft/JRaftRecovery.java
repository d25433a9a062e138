package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.StepDown;
import com.alipay.sofa.jraft.core.Voters;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.CommandCodec;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.Forks;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.QuorumRecovery;
import dev.praetor.consensus.RaftStats;
import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.consensus.jraft.storage.Remedies;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.ForcedPeers;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryDecision;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.modules.MessageType;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Recovers a running JRaft member from lost quorum. Thread-safe; changes of generation hold this object's lock. */
final class JRaftRecovery implements QuorumRecovery {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");
    private static final Command SKIP_LOST_INDEXES = new Command(MessageType.RESTORE, RestoreRequest.RECOVERY);

    private final Consensus consensus;
    private final JRaftSettings settings;
    private final NodeImpl node;
    private final Consumer<byte[]> append;
    private final Generation generation;
    private final PeersRecovery peers;
    private final ClusterIdentity cluster;
    private final RaftTransport transport;
    private final LoggedState logged;
    private final Forks forks;
    private final Set<String> disputed = ConcurrentHashMap.newKeySet();

    /** The term in which this process last proposed to skip the lost indexes. */
    @GuardedBy("this")
    private long skippedInTerm;

    JRaftRecovery(
            Consensus consensus,
            JRaftSettings settings,
            NodeImpl node,
            Consumer<byte[]> append,
            Generation generation,
            PeersRecovery peers,
            ClusterIdentity cluster,
            RaftTransport transport,
            LoggedState logged,
            Forks forks) {
        this.consensus = consensus;
        this.settings = settings;
        this.node = node;
        this.append = append;
        this.generation = generation;
        this.peers = peers;
        this.cluster = cluster;
        this.transport = transport;
        this.logged = logged;
        this.forks = forks;
    }

    /** Call once Raft has read its log, before {@link #start}. */
    synchronized void applyPeersFile() {
        if (peers.isConfigured()) {
            return;
        }
        try {
            peers.start(node, transport, position());
        } catch (IOException cause) {
            throw new ConsensusStartException("recovery failed: " + Remedies.describe(cause), cause);
        }
    }

    /** Call once Raft has started. Resumes a recovery that a restart interrupted. */
    void start() {
        cluster.onNewerGeneration(later -> {
            if (!isDisputed(later)) {
                generation.suspect();
            }
        });
        // Elections are suspended at startup so that lost servers do not elect a leader. Once there is a leader, that
        // would only delay a failover.
        AtomicBoolean seenLeader = new AtomicBoolean();
        consensus.onLeadership(leadership -> {
            if (!leadership.leaderId().isEmpty() && !seenLeader.getAndSet(true)) {
                generation.allowElections();
            }
            if (peers.mustSkipIndexes()) {
                skipLostIndexes();
            }
        });
        if (settings.guardedStart() && isSoleVoterWithPeers()) {
            generation.writes().hold();
        }
        RecoveryDecision decision = generation.decision();
        if (decision != null && generation.isLeadingRecovery()) {
            lead(decision).whenDone(_ -> {});
        }
    }

    /**
     * Whether this member is the only voter but has non-voters, one of which may have led a recovery. It elects itself
     * without any message, so suspending elections is not enough and its writes must be held.
     */
    private boolean isSoleVoterWithPeers() {
        RaftPosition position = position();
        return position.voters().equals(List.of(settings.self().id()))
                && position.peers().size() > 1;
    }

    @Override
    public RaftPosition position() {
        RaftStats stats = consensus.stats();
        List<Member> members = consensus.members();
        long contact = consensus.lastContactMillis();
        long timeout = consensus.heartbeatInterval().toMillis() * EngineOptions.HEARTBEATS_PER_ELECTION_TIMEOUT;
        return new RaftPosition(
                cluster.name(),
                stats.lastLogTerm(),
                stats.lastLogIndex(),
                members.stream().filter(Member::voter).map(Member::id).toList(),
                Voters.of(node).previous().stream().map(Peers::memberId).toList(),
                members.stream()
                        .filter(member -> !member.voter())
                        .map(Member::id)
                        .toList(),
                (contact >= 0 && contact < timeout) || consensus.disk().isBypassed()
                        ? consensus.leadership().leaderId()
                        : "",
                generation.decision(),
                peers.peers(),
                forks.evidence());
    }

    @Override
    public Forks forks() {
        return forks;
    }

    @Override
    public StateSnapshot loggedState(Set<CommandType> skipped) throws IOException {
        if (!consensus.storage().isIntact()) {
            throw new IOException("this server's Raft data is damaged; send the request to a healthy server");
        }
        return logged.get(skipped);
    }

    @Override
    public synchronized Reply<Void> adopt(RecoveryDecision decision) {
        requireLater(decision.cluster());
        if (node.getLastLogIndex() > decision.lastIndex()) {
            throw new IllegalStateException("this server's Raft log has grown beyond index " + decision.lastIndex()
                    + " since the recovery was planned");
        }
        if (decision.leader().equals(settings.self().id())
                && !consensus.storage().isIntact()) {
            throw new IllegalStateException("this server's Raft data is damaged, so it cannot lead a recovery");
        }
        generation.begin(decision);
        peers.forget();
        cluster.advance(decision.cluster());
        transport.disconnectAll();
        if (node.isLeader()) {
            // A leader may be stuck in a membership change, during which JRaft does not reset the peers.
            StepDown.now(node, "recovering from lost quorum");
        }
        LOG.atWarn()
                .addKeyValue("generation", ClusterIds.generation(decision.cluster()))
                .addKeyValue("leader", decision.leader())
                .log("recovering from lost quorum");
        return generation.isLeadingRecovery() ? lead(decision) : Reply.done();
    }

    @Override
    public synchronized void adopt(ForcedPeers forced) {
        requireLater(forced.cluster());
        try {
            peers.adopt(node, transport, forced);
        } catch (IOException cause) {
            consensus.halt("cannot rejoin the recovered cluster: " + Remedies.describe(cause));
        }
    }

    private void requireLater(String id) {
        if (!ClusterIds.supersedes(id, cluster.name())) {
            throw new IllegalStateException("cluster " + id + " is not a later generation of " + cluster.name());
        }
    }

    private Reply<Void> lead(RecoveryDecision decision) {
        RecoveryLeader leader = new RecoveryLeader(
                node,
                append,
                settings.self().id(),
                () -> consensus.leadership().leading(),
                () -> node.getNodeState().isActive() && decision.equals(generation.decision()),
                this::skipLostIndexes,
                consensus::takeSnapshot);
        leader.resetPeers();
        // Canceling the reply does not stop the recovery.
        return Reply.by(Thread::startVirtualThread, () -> {
                    if (!leader.run(decision.lastIndex())) {
                        throw new IllegalStateException("the recovery was interrupted");
                    }
                    generation.complete(decision);
                    LOG.info("recovered from lost quorum; this server is the only voter");
                    return decision;
                })
                .then(_ -> Reply.done());
    }

    /** Returns whether a write must be preceded by {@link #skipLostIndexes}. Does not block. */
    boolean mustSkipIndexes() {
        return generation.isLeadingRecovery() || peers.mustSkipIndexes();
    }

    /**
     * Proposes the command that skips the indexes of lost writes, once per term, while this member leads a recovery. It
     * must precede every other write, so that none reuses such an index.
     *
     * @return false if this member does not lead yet
     */
    synchronized boolean skipLostIndexes() {
        Leadership leadership = consensus.leadership();
        if (leadership.leading() && skippedInTerm != leadership.term() && mustSkipIndexes()) {
            append.accept(CommandCodec.encode(SKIP_LOST_INDEXES));
            skippedInTerm = leadership.term();
        }
        return leadership.leading();
    }

    @Override
    public void dispute(String newerCluster) {
        if (disputed.add(newerCluster)) {
            LOG.atError()
                    .addKeyValue("cluster", newerCluster)
                    .log("other servers were recovered with peers.json, but this server's cluster has a leader; both"
                            + " sides keep their data until you choose one (see"
                            + " docs/operate/failures/split-cluster.md#choose-a-side)");
        }
    }

    @Override
    public boolean isDisputed(String newerCluster) {
        return disputed.contains(newerCluster);
    }

    @Override
    public synchronized void retire(String newerCluster) {
        generation.retire(newerCluster);
    }

    @Override
    public void suspendElections() {
        generation.suspendElections();
    }

    @Override
    public void isolate() {
        generation.isolate();
    }

    @Override
    public void resume() {
        generation.clearSuspicion();
    }

    @Override
    public void onSuspicion(Runnable listener) {
        generation.onSuspicion(listener);
    }
}
