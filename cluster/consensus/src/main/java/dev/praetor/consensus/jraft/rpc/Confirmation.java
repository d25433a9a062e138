package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;

/**
 * The request with which a leader asks a voter for its term. It is a heartbeat without log information, to which every
 * release responds with its term. An impossible commit index marks it, so that newer releases can respond without
 * involving JRaft.
 */
final class Confirmation {

    private static final long MARK = -1;

    private Confirmation() {}

    static AppendEntriesRequest request(String group, PeerId leader, PeerId voter, long term) {
        return AppendEntriesRequest.newBuilder()
                .setGroupId(group)
                .setServerId(leader.toString())
                .setPeerId(voter.toString())
                .setTerm(term)
                .setPrevLogIndex(0)
                .setPrevLogTerm(0)
                .setCommittedIndex(MARK)
                .build();
    }

    static boolean isConfirmationRequest(AppendEntriesRequest request) {
        return request.getCommittedIndex() == MARK;
    }

    /**
     * @param term the latest term that this member knows
     */
    static AppendEntriesResponse response(long term) {
        return AppendEntriesResponse.newBuilder()
                .setTerm(term)
                .setSuccess(true)
                .setLastLogIndex(0)
                .build();
    }
}
