package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.consensus.jraft.storage.MetaFile;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election before the timeout when the leader's process has certainly exited: its connection closed and its
 * port refuses new ones. Voters take turns in ID order to avoid a split vote. A leader that is slow or silently
 * partitioned gets the usual election timeout. Thread-safe.
 */
final class FastFailover {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private final NodeImpl node;
    private final PeerId self;
    private final MetaFile meta;
    private final LeadershipFeed feed;
    private final Membership membership;
    private final RaftTransport transport;
    private final Timers timers;
    private final String selfId;
    private final Supplier<Duration> electionTimeout;

    FastFailover(
            NodeImpl node,
            PeerId self,
            MetaFile meta,
            LeadershipFeed feed,
            Membership membership,
            RaftTransport transport,
            Timers timers,
            String selfId,
            Supplier<Duration> electionTimeout) {
        this.node = node;
        this.self = self;
        this.meta = meta;
        this.feed = feed;
        this.membership = membership;
        this.transport = transport;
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
            Duration step = electionTimeout.get().dividedBy(2);
            timers.schedule(step.multipliedBy(rank), () -> Thread.startVirtualThread(() -> campaign(leader)));
        }
    }

    /**
     * Starts an election unless another member has become leader or received this member's vote. A candidate that was
     * denied the vote has an older log.
     */
    private void campaign(Leadership leader) {
        Leadership current = feed.latest();
        boolean mayCampaign = current.equals(leader)
                || (current.leaderId().isEmpty() && meta.getVotedFor().isEmpty());
        if (!mayCampaign) {
            return;
        }
        LOG.atInfo().addKeyValue("term", meta.getTerm()).log("leader process has exited, starting election");
        TimeoutNowRequest request = TimeoutNowRequest.newBuilder()
                .setGroupId(node.getGroupId())
                .setServerId(self.toString())
                .setPeerId(self.toString())
                .setTerm(meta.getTerm())
                .build();
        node.handleTimeoutNowRequest(request, new RpcRequestClosure(new LocalContext()));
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
