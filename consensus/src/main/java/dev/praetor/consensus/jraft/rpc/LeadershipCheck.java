package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Voters;
import com.alipay.sofa.jraft.entity.Ballot;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
        Voters voters = Voters.of(node);
        List<PeerId> others = new ArrayList<>(voters.all());
        others.remove(self);
        Round round = new Round(term, voters.ballot(), others.size());
        round.onAgreement(self);
        for (PeerId other : others) {
            transport.send(
                    Peers.memberId(self),
                    Peers.memberId(other),
                    RaftMessage.HEARTBEAT,
                    Confirmation.request(node.getGroupId(), self, other, term).toByteArray(),
                    timeout.get(),
                    round.callbackFor(other));
        }
        return round.result;
    }

    /** The responses to one check. Guarded by this object's lock, except for the result. */
    private static final class Round {

        private final PendingReply<Boolean> result = new PendingReply<>();
        private final long term;
        private final Ballot ballot;
        private int outstanding;

        Round(long term, Ballot ballot, int others) {
            this.term = term;
            this.ballot = ballot;
            this.outstanding = others;
        }

        void onAgreement(PeerId voter) {
            boolean majority;
            synchronized (this) {
                ballot.grant(voter);
                majority = ballot.isGranted();
            }
            if (majority) {
                result.succeed(true);
            }
        }

        void onFinished() {
            boolean last;
            synchronized (this) {
                outstanding--;
                last = outstanding == 0;
            }
            if (last) {
                result.succeed(false);
            }
        }

        RaftTransport.ResponseCallback callbackFor(PeerId voter) {
            return new RaftTransport.ResponseCallback() {
                @Override
                public void received(byte[] response) {
                    if (agrees(response)) {
                        onAgreement(voter);
                    }
                    onFinished();
                }

                @Override
                public void failed(String reason, boolean timedOut) {
                    onFinished();
                }
            };
        }

        private boolean agrees(byte[] response) {
            try {
                return ResponseEncoding.decode(RaftMessage.HEARTBEAT, response) instanceof AppendEntriesResponse answer
                        && answer.getTerm() <= term;
            } catch (InvalidProtocolBufferException damaged) {
                return false;
            }
        }
    }
}
