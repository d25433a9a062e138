package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Voters;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.praetor.base.reply.Reply;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Checks that no later leader has been elected. An election needs a majority, so there has been none if a majority
 * knows of no later term. Thread-safe.
 */
public final class LeadershipCheck {

    private final NodeImpl node;
    private final PeerId self;
    private final RaftTransport transport;
    private final Supplier<Duration> timeout;

    /**
     * @param timeout how long to wait for a response
     */
    public LeadershipCheck(NodeImpl node, PeerId self, RaftTransport transport, Supplier<Duration> timeout) {
        this.node = node;
        this.self = self;
        this.transport = transport;
        this.timeout = timeout;
    }

    /**
     * Returns whether no leader had been elected in a later term at the time of the call. Also returns false if too few
     * voters respond.
     *
     * @param term the term in which this member was elected; it must not have voted in a later term
     */
    public Reply<Boolean> isLatest(long term) {
        return VoterPoll.run(
                        Voters.of(node),
                        self,
                        true,
                        (voter, callback) -> transport.send(
                                Peers.memberId(self),
                                Peers.memberId(voter),
                                RaftMessage.HEARTBEAT,
                                Confirmation.request(node.getGroupId(), self, voter, term)
                                        .toByteArray(),
                                timeout.get(),
                                callback),
                        (_, response) -> knowsNoLaterTerm(response, term))
                .map(quorum -> !quorum.isEmpty());
    }

    private static boolean knowsNoLaterTerm(byte[] response, long term) {
        try {
            return ResponseEncoding.decode(RaftMessage.HEARTBEAT, response) instanceof AppendEntriesResponse append
                    && append.getTerm() <= term;
        } catch (InvalidProtocolBufferException damaged) {
            return false;
        }
    }
}
