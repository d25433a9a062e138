package dev.praetor.consensus.jraft;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.consensus.jraft.rpc.LeadershipCheck;
import dev.praetor.consensus.jraft.storage.MetaFile;
import io.netty.util.internal.ThreadExecutorMap;
import java.util.concurrent.Executor;

/**
 * Confirms that this member's published state includes every acknowledged write. This holds while it is the leader: it
 * is told of its leadership only after applying the entries of earlier leaders, and it publishes its own writes before
 * acknowledging them. Thread-safe.
 */
final class ConfirmedReads {

    private static final Executor VIRTUAL_THREADS = Thread::startVirtualThread;

    private final LeadershipFeed feed;
    private final MetaFile meta;
    private final Membership membership;
    private final LeadershipCheck check;
    private final RaftObserver observer;
    private final ReadRounds rounds = new ReadRounds(this::verifyLeadership, ConfirmedReads::callerExecutor);

    ConfirmedReads(
            LeadershipFeed feed, MetaFile meta, Membership membership, LeadershipCheck check, RaftObserver observer) {
        this.feed = feed;
        this.meta = meta;
        this.membership = membership;
        this.check = check;
        this.observer = observer;
    }

    /** Confirms leadership. If called on an event loop, completes on the same loop. */
    Reply<Void> confirm() {
        if (!feed.latest().leading()) {
            return Statuses.notLeader();
        }
        if (membership.isOnlyVoter()) {
            // No other member can have been elected.
            return Reply.done();
        }
        long begin = System.nanoTime();
        return rounds.read().then(_ -> {
            observer.readConfirmed(System.nanoTime() - begin);
            return Reply.done();
        });
    }

    /**
     * Also checks the stored term, because a member may vote in a later term before it learns that it is no longer the
     * leader.
     */
    private Reply<Boolean> verifyLeadership() {
        Leadership leadership = feed.latest();
        return leadership.leading() && meta.getTerm() == leadership.term()
                ? check.isLatest(leadership.term())
                : Reply.of(false);
    }

    /** Prefers the calling event loop, which can respond on its own connections without waking another thread. */
    private static Executor callerExecutor() {
        Executor loop = ThreadExecutorMap.currentExecutor();
        return loop == null ? VIRTUAL_THREADS : loop;
    }
}
