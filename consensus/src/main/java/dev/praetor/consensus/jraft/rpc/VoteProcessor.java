package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.google.protobuf.Message;

/**
 * Rejects vote requests from non-voters. JRaft denies them only the pre-vote; a real vote request would raise the term
 * and depose a healthy leader (Raft dissertation, section 4.2.3).
 */
final class VoteProcessor extends RequestVoteRequestProcessor {

    VoteProcessor() {
        super(null);
    }

    @Override
    public Message processRequest0(RaftServerService service, RequestVoteRequest request, RpcRequestClosure done) {
        if (request.getPreVote() || isEligible(service, request.getServerId())) {
            return super.processRequest0(service, request, done);
        }
        return RequestVoteResponse.newBuilder()
                .setTerm(request.getTerm())
                .setGranted(false)
                .build();
    }

    /** A member without a configuration accepts any candidate. */
    private static boolean isEligible(RaftServerService service, String candidate) {
        if (!(service instanceof NodeImpl node)) {
            return true;
        }
        Configuration voters = node.getCurrentConf();
        PeerId peer = new PeerId();
        return voters == null || voters.isEmpty() || !peer.parse(candidate) || voters.contains(peer);
    }
}
