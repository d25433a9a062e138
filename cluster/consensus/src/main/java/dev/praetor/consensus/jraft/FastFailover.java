package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.rpc.LeaderReachability;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.consensus.jraft.storage.MetaFile;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election before the timeout when the leader's process has exited: its connection closed and its
 * port refuses new ones. Voters take turns in ID order to avoid a split vote. A leader that is slow or silently
 * partitioned gets the usual election timeout.
 *
 * <p>This election has no pre-vote, so it deposes any leader. A firewall that rejects one follower's connections looks
 * like an exit to that follower. A voter therefore campaigns only if a quorum confirms that it cannot reach the leader.
 *
 * <p>A new leader accepts no write until it has applied its whole log. A voter with a large backlog, as after a restart,
 * therefore swaps turns with the next one. Thread-safe.
 */
final class FastFailover {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    /** The number of unapplied entries above which a voter lets the next one go first. */
    private static final int MAX_BACKLOG = 4096;

    private final NodeImpl node;
    private final PeerId self;
    private final MetaFile meta;
    private final Membership membership;
    private final RaftTransport transport;
    private final LeaderReachability reachability;
    private final Timers timers;
    private final String selfId;
    private final Supplier<Duration> electionTimeout;

    FastFailover(
            NodeImpl node,
            PeerId self,
            MetaFile meta,
            Membership membership,
            RaftTransport transport,
            LeaderReachability reachability,
            Timers timers,
            String selfId,
            Supplier<Duration> electionTimeout) {
        this.node = node;
        this.self = self;
        this.meta = meta;
        this.membership = membership;
        this.transport = transport;
        this.reachability = reachability;
        this.timers = timers;
        this.selfId = selfId;
        this.electionTimeout = electionTimeout;
    }

    /** Called when the connection to the leader closes. Does not block. */
    void leaderClosed(Leadership leader) {
        transport.probe(leader.leaderId(), gone -> {
            if (gone) {
                scheduleCampaign(leader);
            }
        });
    }

    private void scheduleCampaign(Leadership leader) {
        List<String> candidates = membership.members().stream()
                .filter(Member::voter)
                .map(Member::id)
                .filter(id -> !id.equals(leader.leaderId()))
                .sorted()
                .toList();
        int rank = candidates.indexOf(selfId);
        if (rank >= 0) {
            String next = rank + 1 < candidates.size() ? candidates.get(rank + 1) : null;
            afterTurns(rank, () -> takeTurn(leader, next));
        }
    }

    /** Runs the action after some turns, if a quorum then cannot reach the leader. */
    private void afterTurns(int turns, Runnable action) {
        timers.schedule(turnLength().multipliedBy(turns), () -> Thread.startVirtualThread(() -> ifConfirmed(action)));
    }

    private void ifConfirmed(Runnable action) {
        reachability.cutOffQuorum(true, _ -> true).whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<List<String>>(List<String> voters) && !voters.isEmpty()) {
                Thread.startVirtualThread(action);
            }
        });
    }

    private Duration turnLength() {
        return electionTimeout.get().dividedBy(2);
    }

    /** @param next the voter that may have this turn instead, if any */
    private void takeTurn(Leadership leader, @Nullable String next) {
        // JRaft ignores a request for an outdated term, so the term must be read before the check.
        long term = meta.getTerm();
        if (!isElectionNeeded(leader, term)) {
            return;
        }
        long backlog = backlog();
        if (next == null || backlog <= MAX_BACKLOG) {
            LOG.atInfo().addKeyValue("term", term).log("leader process has exited, starting election");
            node.handleTimeoutNowRequest(timeoutNow(self, term), new RpcRequestClosure(new LocalContext()));
            return;
        }
        LOG.atInfo()
                .addKeyValue("candidate", next)
                .addKeyValue("unapplied_entries", backlog)
                .log("leader process has exited, asking another server to start the election");
        requestElection(next, term);
        afterTurns(1, () -> takeTurn(leader, null));
    }

    /** Asks another voter to campaign at once. It ignores the request if the term has ended. */
    void requestElection(String candidate, long term) {
        byte[] request = timeoutNow(Peers.peer(candidate), term).toByteArray();
        transport.send(selfId, candidate, RaftMessage.TIMEOUT_NOW, request, turnLength(), new IgnoredResponse());
    }

    /**
     * Returns false if another member has become leader or received this member's vote. A candidate that was denied the
     * vote has an older log. This asks the node, because leadership events queue behind unapplied entries.
     */
    private boolean isElectionNeeded(Leadership leader, long term) {
        return node.getLeaderId() == null ? meta.getVotedFor().isEmpty() : term == leader.term();
    }

    private long backlog() {
        try {
            return node.getLastLogIndex() - node.getLastAppliedLogIndex();
        } catch (IllegalStateException stopped) {
            return 0;
        }
    }

    private TimeoutNowRequest timeoutNow(PeerId candidate, long term) {
        return TimeoutNowRequest.newBuilder()
                .setGroupId(node.getGroupId())
                .setServerId(self.toString())
                .setPeerId(candidate.toString())
                .setTerm(term)
                .build();
    }

    /** Whatever the candidate responds, this member checks again later. */
    private static final class IgnoredResponse implements RaftTransport.ResponseCallback {

        @Override
        public void received(byte[] response) {}

        @Override
        public void failed(String reason, boolean timedOut) {
            LOG.debug("failed to ask another server to start the election: {}", reason);
        }
    }

    /** Discards the response to a request that this member sent to itself. */
    private static final class LocalContext implements RpcContext {

        @Override
        public void sendResponse(Object response) {
            // No caller is waiting.
        }

        /** Used only by AppendEntries processors. */
        @Override
        public Connection getConnection() {
            throw new UnsupportedOperationException("no connection");
        }

        @Override
        public String getRemoteAddress() {
            return "";
        }
    }
}
