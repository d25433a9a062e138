package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.core.UnlockedNode;
import com.alipay.sofa.jraft.core.Voters;
import com.alipay.sofa.jraft.entity.LogId;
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
 * Decides on votes, so that a running quorum elects a leader and no single server deposes a healthy one.
 *
 * <p><b>Problem.</b> A membership change appends two entries. The <em>joint</em> entry names the old and the new voters,
 * and needs a majority of both. Once it is committed, the <em>final</em> entry names only the new ones. A member uses the
 * latest entry in its own log, so after an interruption the members disagree on who votes. JRaft's rules can then deny
 * every member that could win.
 *
 * <p><b>Invariant.</b> A candidate counts votes against its own configuration, and every quorum of that configuration
 * includes a member that has each committed entry and compares logs. Safety never depends on the voter's opinion of who
 * may campaign. {@link dev.praetor.model.recovery.Election} predicts the result of these rules:
 *
 * <ul>
 *   <li><b>A voter decides by term and log.</b> JRaft denies the pre-vote to a <em>stranger</em>, a candidate that is no
 *       voter in this member's configuration. But this member may have missed the stranger's promotion.
 *   <li><b>A stranger cannot depose a leader.</b> It may also be a removed server, and a vote request raises the term. So
 *       its request is processed only if it would get the pre-vote, which a member in contact with a leader denies.
 *   <li><b>A leader grants no pre-vote.</b> JRaft's leader does once its lease has expired, but it dates the lease from
 *       the slowest follower that it still counts as alive. When one follower falls silent, the lease therefore lapses
 *       briefly although a quorum is responding, just as that follower starts its campaign. A leader that has really
 *       lost its quorum steps down, and then votes like any follower.
 *   <li><b>An outgoing voter requires only the joint entry.</b> A member is <em>outgoing</em> if it has the final entry
 *       of its own removal or demotion. It no longer campaigns, yet the members that have only the joint entry may need
 *       its vote, and their logs are shorter. It can ignore the rest of its log: the joint entry is committed, so every
 *       later commit includes a majority of the new voters. A candidate with the joint entry needs such a majority too,
 *       and the outgoing member is not part of it.
 *   <li><b>A member without a configuration grants no pre-vote.</b> It may be a voter whose directory was emptied.
 * </ul>
 *
 * <p>The messages are JRaft's own, and each rule is safe whatever rules the other members follow. A member of 0.9.0 only
 * denies more.
 *
 * <p><b>Alternatives that fail.</b>
 *
 * <ul>
 *   <li>A leader's handover before its removal is not enough. The outgoing voter may be elected during the change, or be
 *       the only follower that receives the final entry.
 *   <li>An outgoing voter must not vote for any log. After several removals, the removed members and one that missed all
 *       of them would be a quorum of the old configuration.
 *   <li>Raft's own remedy is to let the outgoing voter campaign (dissertation, section 4.2.2). JRaft checks for that
 *       inside private methods.
 * </ul>
 */
final class VoteProcessor extends RequestVoteRequestProcessor {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    VoteProcessor() {
        super(null);
    }

    @Override
    public Message processRequest0(RaftServerService service, RequestVoteRequest received, RpcRequestClosure done) {
        PeerId candidate = PeerId.parsePeer(received.getServerId());
        if (!(service instanceof NodeImpl node)
                || candidate == null
                || !node.getNodeState().isActive()) {
            return super.processRequest0(service, received, done);
        }
        RequestVoteRequest request = withSufficientLog(node, received);
        Set<PeerId> voters = Voters.of(node).all();
        boolean stranger = !voters.isEmpty() && !voters.contains(candidate);
        if (!request.getPreVote() && !stranger) {
            return node.handleRequestVoteRequest(request);
        }
        // A pre-vote changes no state, so a stranger can borrow a voter's name.
        Message preVote = preVote(node, request, stranger ? voters.iterator().next() : candidate);
        if (!(preVote instanceof RequestVoteResponse response) || !response.getGranted()) {
            return preVote;
        }
        if (!request.getPreVote()) {
            return node.handleRequestVoteRequest(request);
        }
        LOG.atInfo()
                .addKeyValue("candidate", Peers.memberId(candidate))
                .addKeyValue("term", response.getTerm())
                .log("granted a pre-vote, because no leader is in contact");
        return response;
    }

    /** JRaft processes the request even on a leader, because the candidate needs this member's term. */
    private static Message preVote(NodeImpl node, RequestVoteRequest request, PeerId name) {
        Message response = node.handlePreVoteRequest(
                request.toBuilder().setServerId(name.toString()).build());
        State state = node.getNodeState();
        boolean leading = state == State.STATE_LEADER || state == State.STATE_TRANSFERRING;
        return leading && response instanceof RequestVoteResponse vote
                ? vote.toBuilder().setGranted(false).build()
                : response;
    }

    /** On an outgoing voter, makes a log with the joint entry look as new as its own. */
    private static RequestVoteRequest withSufficientLog(NodeImpl node, RequestVoteRequest request) {
        if (Voters.of(node).all().contains(node.getServerId())) {
            return request;
        }
        // Read this first, so that JRaft denies the vote if a leader appends anything meanwhile.
        LogId own = new UnlockedNode(node).log().getLastLogId(false);
        LogId joint = Voters.jointEntryOfDeparture(node);
        LogId offered = new LogId(request.getLastLogIndex(), request.getLastLogTerm());
        if (joint == null || offered.compareTo(joint) < 0 || offered.compareTo(own) >= 0) {
            return request;
        }
        return request.toBuilder()
                .setLastLogIndex(own.getIndex())
                .setLastLogTerm(own.getTerm())
                .build();
    }
}
