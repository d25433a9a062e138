package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.core.Voters;
import com.alipay.sofa.jraft.entity.Ballot;
import com.alipay.sofa.jraft.entity.PeerId;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/** Sends one request to each of the other voters, and finds out whether a quorum agrees. Thread-safe. */
final class VoterPoll {

    private final PendingReply<List<PeerId>> result = new PendingReply<>();

    @GuardedBy("this")
    private final Ballot ballot;

    @GuardedBy("this")
    private final List<PeerId> agreeing = new ArrayList<>();

    @GuardedBy("this")
    private int outstanding;

    private VoterPoll(Ballot ballot, int outstanding) {
        this.ballot = ballot;
        this.outstanding = outstanding;
    }

    /**
     * Returns the agreeing voters as soon as they form a quorum, or an empty list once all requests have finished
     * without one.
     *
     * @param selfAgrees whether this member counts toward the quorum
     * @param send sends the request to a voter
     * @param agrees tests a voter's response
     */
    static Reply<List<PeerId>> run(
            Voters voters,
            PeerId self,
            boolean selfAgrees,
            BiConsumer<PeerId, RaftTransport.ResponseCallback> send,
            BiPredicate<PeerId, byte[]> agrees) {
        List<PeerId> others = new ArrayList<>(voters.all());
        others.remove(self);
        VoterPoll poll = new VoterPoll(voters.ballot(), others.size() + 1);
        poll.count(self, selfAgrees);
        for (PeerId other : others) {
            send.accept(other, new RaftTransport.ResponseCallback() {
                @Override
                public void received(byte[] response) {
                    poll.count(other, agrees.test(other, response));
                }

                @Override
                public void failed(String reason, boolean timedOut) {
                    poll.count(other, false);
                }
            });
        }
        return poll.result;
    }

    private void count(PeerId voter, boolean agrees) {
        List<PeerId> quorum;
        synchronized (this) {
            outstanding--;
            if (agrees) {
                ballot.grant(voter);
                agreeing.add(voter);
            }
            if (!ballot.isGranted() && outstanding > 0) {
                return;
            }
            quorum = ballot.isGranted() ? List.copyOf(agreeing) : List.of();
        }
        result.succeed(quorum);
    }
}
