package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.core.Voters;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import dev.praetor.consensus.jraft.rpc.Peers;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Transfers leadership and waits until another member leads. JRaft suspends the leader at once and resumes it after the
 * election timeout. It also rejects transfers during a configuration change, so those are retried for about as long.
 * Thread-safe.
 */
final class LeadershipTransfer {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration GRACE_PERIOD = Duration.ofMillis(200);

    /** The extra time for the successor to win its election and contact this member. */
    private static final Duration ELECTION_WAIT = Duration.ofSeconds(5);

    private final NodeImpl node;
    private final LeadershipFeed feed;
    private final Timers timers;
    private final Supplier<Duration> electionTimeout;
    private volatile List<String> preferred = List.of();
    private volatile List<String> impaired = List.of();

    LeadershipTransfer(NodeImpl node, LeadershipFeed feed, Timers timers, Supplier<Duration> electionTimeout) {
        this.node = node;
        this.feed = feed;
        this.timers = timers;
        this.electionTimeout = electionTimeout;
    }

    Reply<Void> transferTo(String id) {
        PendingReply<Void> reply = new PendingReply<>();
        tryTransfer(id.isEmpty() ? successor() : Peers.peer(id), reply, deadline());
        return reply;
    }

    void prefer(List<String> preferredIds, List<String> impairedIds) {
        preferred = List.copyOf(preferredIds);
        impaired = List.copyOf(impairedIds);
    }

    /** Returns whether a voter that responds is working, as far as autopilot knows. */
    boolean isWorking(String id) {
        return !impaired.contains(id);
    }

    /** JRaft chooses by log position alone, which does not reveal a stalled disk or a repair. */
    private PeerId successor() {
        return preferred.stream()
                .map(Peers::peer)
                .filter(Voters.of(node).all()::contains)
                .findFirst()
                .orElse(PeerId.ANY_PEER);
    }

    private long deadline() {
        return System.nanoTime() + electionTimeout.get().plus(GRACE_PERIOD).toNanos();
    }

    private void tryTransfer(PeerId target, PendingReply<Void> reply, long deadline) {
        Status status = node.transferLeadershipTo(target);
        if (status.isOk()) {
            awaitSuccessor(target, reply, deadline() + ELECTION_WAIT.toNanos());
            return;
        }
        if (status.getRaftError() == RaftError.EBUSY && System.nanoTime() - deadline < 0) {
            // A timer must not wait for JRaft's lock.
            timers.schedule(POLL_INTERVAL, () -> Thread.startVirtualThread(() -> tryTransfer(target, reply, deadline)));
            return;
        }
        reply.fail(new IllegalArgumentException("cannot transfer leadership: " + status.getErrorMsg()));
    }

    private void awaitSuccessor(PeerId target, PendingReply<Void> reply, long deadline) {
        Leadership current = feed.latest();
        if (!current.leading() && !current.leaderId().isEmpty()) {
            if (target.equals(PeerId.ANY_PEER) || Peers.memberId(target).equals(current.leaderId())) {
                reply.complete(Outcome.done());
            } else {
                reply.fail(new IllegalStateException(
                        "leadership transfer failed: server " + current.leaderId() + " was elected instead"));
            }
            return;
        }
        boolean resumed = current.leading() && node.getNodeState() == State.STATE_LEADER;
        if (resumed || System.nanoTime() - deadline >= 0) {
            reply.fail(new IllegalStateException("leadership transfer timeout"));
            return;
        }
        timers.schedule(POLL_INTERVAL, () -> awaitSuccessor(target, reply, deadline));
    }
}
