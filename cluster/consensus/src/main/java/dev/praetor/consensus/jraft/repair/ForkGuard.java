package dev.praetor.consensus.jraft.repair;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.core.UnlockedNode;
import com.alipay.sofa.jraft.core.Voters;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.google.protobuf.Message;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Forks;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.jraft.rpc.LeaderRequest;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.rpc.RequestScreen;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.model.recovery.ForkEvidence;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member from following the leader of a fork, which JRaft would let overwrite committed entries. A conflict
 * alone does not show which side is right, so an operator must choose. The package has the design note. Thread-safe.
 */
public final class ForkGuard implements RequestScreen, Forks {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");
    private static final String REJECTION = "the server has a conflicting Raft log";

    /** How long a rejected leader counts as active. It sends several heartbeats in this time. */
    private static final Duration ACTIVE = Duration.ofSeconds(2);

    private final NodeImpl node;
    private final PeerId self;
    private final RaftFiles files;
    private final Repair repair;
    private final Supplier<Leadership> leadership;
    private final BooleanSupplier awaitingRecovery;
    private final Predicate<Position> predatesRecovery;

    private volatile @Nullable Rival rival;
    private volatile Function<String, Reply<Void>> admission = _ -> Reply.done();

    /** @param proven whether its log conflicts with a committed entry, which holds for the rest of its term */
    private record Rival(String id, LeaderRequest request, String reason, boolean proven, long seenNanos) {
        boolean isActive() {
            return System.nanoTime() - seenNanos < ACTIVE.toNanos();
        }
    }

    /**
     * @param awaitingRecovery whether the member has agreed to take a snapshot that may lack committed entries
     * @param predatesRecovery whether {@code peers.json} has moved the member to a later generation than an entry's
     */
    public ForkGuard(
            NodeImpl node,
            PeerId self,
            RaftFiles files,
            Repair repair,
            Supplier<Leadership> leadership,
            BooleanSupplier awaitingRecovery,
            Predicate<Position> predatesRecovery) {
        this.node = node;
        this.self = self;
        this.files = files;
        this.repair = repair;
        this.leadership = leadership;
        this.awaitingRecovery = awaitingRecovery;
        this.predatesRecovery = predatesRecovery;
    }

    @Override
    public @Nullable String rejection(String from, Message message) {
        LeaderRequest request = LeaderRequest.of(message);
        if (request == null || !node.getNodeState().isActive() || awaitingRecovery.getAsBoolean()) {
            return null;
        }
        // Since this member became the only voter, nobody else can have been elected.
        if (node.getNodeState() == State.STATE_LEADER
                && voters().equals(Set.of(self))
                && request.term() > files.mark.votersSince().term()) {
            return reject(from, request, "this server is the only voter in its own configuration", false);
        }
        // JRaft rejects a deposed leader, whose log may well conflict. Read the term last, so that it is at least the
        // term in which the entry was committed.
        Position committed = files.mark.committed();
        if (request.term() < files.meta.getTerm()) {
            return null;
        }
        Rival known = rival;
        if (known != null && known.proven() && known.request().equals(request)) {
            return reject(from, request, known.reason(), true);
        }
        if (predatesRecovery.test(files.mark.synced()) && mayOverwrite(from, message, committed)) {
            repair.request(
                    "after the recovery with peers.json, the elected leader may lack writes that this server has");
            return REJECTION;
        }
        if (conflicts(message, committed)) {
            return reject(from, request, "its log lacks " + committed + ", which is committed", true);
        }
        String leader = leadership.get().leaderId();
        if (!leader.isEmpty() && !leader.equals(from) && !request.addressesVoter() && voters().contains(self)) {
            // If this member really was removed, its current leader has no quorum and will soon step down.
            return "the server is a voter under another leader";
        }
        return null;
    }

    private Set<PeerId> voters() {
        return Voters.of(node).all();
    }

    /**
     * Returns whether the leader that the survivors have elected could replace an acknowledged write. A vote for it has
     * compared the two logs. Without one, any entry may have been acknowledged, and a snapshot hides what it replaces.
     * A snapshot of the new generation shows that the others have committed without this member. Their higher term then
     * wins its vote whatever they lack, so that vote proves nothing.
     */
    private boolean mayOverwrite(String leader, Message request, Position committed) {
        boolean voted = files.meta.getVotedFor().equals(Peers.peer(leader));
        if (request instanceof InstallSnapshotRequest install
                && (!voted || !predatesRecovery.test(Position.of(install.getMeta())))) {
            return true;
        }
        return conflicts(request, voted ? committed : files.mark.synced());
    }

    /** Returns whether a leader's request names an entry that cannot be in the same log as a committed one. */
    private boolean conflicts(Message request, Position committed) {
        if (request instanceof InstallSnapshotRequest install) {
            return contradicts(Position.of(install.getMeta()), committed);
        }
        AppendEntriesRequest append = (AppendEntriesRequest) request;
        boolean conflict = contradicts(new Position(append.getPrevLogIndex(), append.getPrevLogTerm()), committed);
        for (int i = 0; i < append.getEntriesCount() && !conflict; i++) {
            conflict = contradicts(
                    new Position(
                            append.getPrevLogIndex() + 1 + i,
                            append.getEntries(i).getTerm()),
                    committed);
        }
        return conflict;
    }

    private boolean contradicts(Position entry, Position committed) {
        long ownTerm =
                entry.index() < committed.index() ? new UnlockedNode(node).log().getTerm(entry.index()) : 0;
        return committed.conflictsWith(entry) || (ownTerm != 0 && ownTerm != entry.term());
    }

    private String reject(String from, LeaderRequest request, String reason, boolean proven) {
        Rival previous = rival;
        rival = new Rival(from, request, reason, proven, System.nanoTime());
        if (previous == null || !previous.request().equals(request)) {
            LOG.atError()
                    .addKeyValue("leader", from)
                    .addKeyValue("term", request.term())
                    .addKeyValue("reason", reason)
                    .log("rejecting a leader with a conflicting Raft log; both sides keep their data until you"
                            + " choose one (see docs/operate/failures/split-cluster.md#choose-a-side)");
        }
        return REJECTION;
    }

    /**
     * Returns whether another leader is replicating to this sole voter as one of its own voters. That leader has a
     * quorum without this member, so every write that this member accepted would deepen the conflict.
     */
    public boolean isOutvoted() {
        Rival known = rival;
        return known != null && !known.proven() && known.request().addressesVoter() && known.isActive();
    }

    /** Completes if a server may be added. */
    public Reply<Void> admit(String id) {
        return admission.apply(id);
    }

    @Override
    public void beforeAdding(Function<String, Reply<Void>> check) {
        admission = check;
    }

    @Override
    public ForkEvidence evidence() {
        Rival known = rival;
        Position since = files.mark.votersSince();
        return new ForkEvidence(known != null && known.isActive() ? known.id() : "", since.term(), since.index());
    }
}
