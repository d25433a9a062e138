package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides which followers need a commit notice. {@link CommitNotices} has the design note. It knows only the latest term
 * in which this member has sent entries. The methods that return a boolean say whether a notice is due. Thread-safe.
 */
final class NoticeSchedule {

    /** The gap between two commits from which the second counts as a lone one. */
    static final Duration PAUSE = Duration.ofMillis(4);

    /** Guarded by the schedule. */
    private static final class Follower {

        /** A notice without its commit index, whose previous entry is the last acknowledged one. */
        private final AppendEntriesRequest.Builder notice = AppendEntriesRequest.newBuilder();

        /** The highest index that a request has allowed the follower to commit. */
        private long informed;

        private boolean busy;

        boolean isDue(long applied) {
            return !busy && Math.min(applied, notice.getPrevLogIndex()) > informed;
        }
    }

    @GuardedBy("this")
    private final Map<String, Follower> followers = new HashMap<>();

    @GuardedBy("this")
    private long term;

    /** The last applied entry of {@link #term}, or 0. */
    @GuardedBy("this")
    private long applied;

    @GuardedBy("this")
    private long appliedAtNanos;

    /** Whether the last commit closely followed another. */
    @GuardedBy("this")
    private boolean inBurst;

    synchronized void sending(String id, AppendEntriesRequest request) {
        if (request.getTerm() > term) {
            term = request.getTerm();
            applied = 0;
            followers.clear();
        }
        if (request.getTerm() == term) {
            Follower follower = followers.computeIfAbsent(id, _ -> new Follower());
            follower.informed = Math.max(follower.informed, Math.min(request.getCommittedIndex(), lastIndex(request)));
        }
    }

    synchronized boolean acknowledged(String id, AppendEntriesRequest request) {
        Follower follower = followers.get(id);
        if (request.getTerm() != term || follower == null || lastIndex(request) <= follower.notice.getPrevLogIndex()) {
            return false;
        }
        follower.notice
                .setGroupId(request.getGroupId())
                .setServerId(request.getServerId())
                .setPeerId(request.getPeerId())
                .setTerm(term)
                .setPrevLogIndex(lastIndex(request))
                .setPrevLogTerm(request.getEntriesList().getLast().getTerm());
        return follower.isDue(applied);
    }

    synchronized boolean applied(long index, long entryTerm, long nowNanos) {
        if (entryTerm != term) {
            return false;
        }
        inBurst = applied != 0 && nowNanos - appliedAtNanos < PAUSE.toNanos();
        applied = index;
        appliedAtNanos = nowNanos;
        return followers.values().stream().anyMatch(follower -> follower.isDue(index));
    }

    /** Returns how long to wait before {@link #takeDue}, because the next entries will probably replace the notices. */
    synchronized long delayNanos(long nowNanos) {
        return inBurst ? Math.max(0, appliedAtNanos + PAUSE.toNanos() - nowNanos) : 0;
    }

    /** Reports that a notice has got a response, or has failed. */
    synchronized boolean ended(String id, long noticeTerm) {
        Follower follower = followers.get(id);
        if (noticeTerm != term || follower == null) {
            return false;
        }
        follower.busy = false;
        return follower.isDue(applied);
    }

    /**
     * Returns the notices to send now, by follower. The caller must report the end of each.
     *
     * @param ledTerm the term in which this member leads, or 0
     */
    synchronized Map<String, AppendEntriesRequest> takeDue(long ledTerm) {
        Map<String, AppendEntriesRequest> due = new HashMap<>();
        for (Map.Entry<String, Follower> entry : followers.entrySet()) {
            Follower follower = entry.getValue();
            if (ledTerm == term && follower.isDue(applied)) {
                follower.informed = Math.min(applied, follower.notice.getPrevLogIndex());
                follower.busy = true;
                due.put(
                        entry.getKey(),
                        follower.notice.setCommittedIndex(applied).build());
            }
        }
        return due;
    }

    private static long lastIndex(AppendEntriesRequest request) {
        return request.getPrevLogIndex() + request.getEntriesCount();
    }
}
