package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.core.Voters;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.google.protobuf.Message;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Denies the votes with which JRaft would let one server depose a healthy leader (Raft dissertation, sections 4.2.3 and
 * 9.6).
 *
 * <ul>
 *   <li>A leader grants no pre-vote. JRaft's leader does once its lease has expired, but it dates the lease from the
 *       slowest follower that it still counts as alive. When one follower falls silent, the lease therefore lapses
 *       briefly although a quorum is responding, just as that follower starts its campaign. A leader that has really
 *       lost its quorum steps down, and then votes like any follower.
 *   <li>A non-voter gets no vote. JRaft denies it only the pre-vote, and a real vote request would raise the term.
 * </ul>
 */
final class VoteProcessor extends RequestVoteRequestProcessor {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    VoteProcessor() {
        super(null);
    }

    @Override
    public Message processRequest0(RaftServerService service, RequestVoteRequest request, RpcRequestClosure done) {
        if (request.getPreVote()) {
            return preVote(service, request, done);
        }
        if (isEligible(service, request.getServerId())) {
            return super.processRequest0(service, request, done);
        }
        return RequestVoteResponse.newBuilder()
                .setTerm(request.getTerm())
                .setGranted(false)
                .build();
    }

    /** JRaft processes the request even on a leader, because the candidate needs this member's term. */
    private Message preVote(RaftServerService service, RequestVoteRequest request, RpcRequestClosure done) {
        Message response = super.processRequest0(service, request, done);
        if (!(response instanceof RequestVoteResponse vote) || !vote.getGranted()) {
            return response;
        }
        if (isLeader(service)) {
            return vote.toBuilder().setGranted(false).build();
        }
        LOG.atInfo()
                .addKeyValue("candidate", Peers.memberId(PeerId.parsePeer(request.getServerId())))
                .addKeyValue("term", vote.getTerm())
                .log("granted a pre-vote, because no leader is in contact");
        return response;
    }

    private static boolean isLeader(RaftServerService service) {
        State state = service instanceof NodeImpl node ? node.getNodeState() : State.STATE_FOLLOWER;
        return state == State.STATE_LEADER || state == State.STATE_TRANSFERRING;
    }

    /**
     * A member without a configuration accepts any candidate. A voter that is being removed is still eligible, because
     * it may be the only member whose log is new enough to win.
     */
    private static boolean isEligible(RaftServerService service, String candidate) {
        if (!(service instanceof NodeImpl node)) {
            return true;
        }
        Set<PeerId> voters = Voters.of(node).all();
        PeerId peer = new PeerId();
        return voters.isEmpty() || !peer.parse(candidate) || voters.contains(peer);
    }
}
