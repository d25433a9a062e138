package dev.praetor.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalChange;
import dev.praetor.base.reply.PendingReply;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The pending work for the next sync round. Thread-safe. */
final class Backlog {

    @GuardedBy("this")
    private final Set<String> services = new HashSet<>();

    @GuardedBy("this")
    private final Set<String> checks = new HashSet<>();

    @GuardedBy("this")
    private List<PendingReply<Done>> waiting = new ArrayList<>();

    @GuardedBy("this")
    private boolean all = true;

    @GuardedBy("this")
    private boolean leaderRead;

    /**
     * One sync round.
     *
     * @param change the entries to compare in a partial sync
     * @param fullSync whether this is a full sync
     * @param waiting the replies to complete when the round ends
     */
    record Round(LocalChange change, boolean fullSync, List<PendingReply<Done>> waiting) {

        void releaseWaiting() {
            waiting.forEach(waiter -> waiter.succeed(Done.DONE));
        }
    }

    synchronized void add(LocalChange change) {
        services.addAll(change.services());
        checks.addAll(change.checks());
    }

    synchronized void add(Entry entry) {
        switch (entry.kind()) {
            case SERVICE, HEALTH -> services.add(entry.id());
            case CHECK -> checks.add(entry.id());
            case NODE -> {
                // Every round compares the node.
            }
        }
    }

    synchronized void requestFullSync() {
        all = true;
    }

    /** Sends the next read to the leader, because followers may not have applied a recent change yet. */
    synchronized void requestLeaderRead() {
        leaderRead = true;
    }

    /** Returns and clears the request for a read from the leader. */
    synchronized boolean takeLeaderRead() {
        boolean requested = leaderRead;
        leaderRead = false;
        return requested;
    }

    synchronized void await(PendingReply<Done> reply) {
        waiting.add(reply);
    }

    /** Keeps the work of a round that did not run. Its replies do not wait for that work. */
    synchronized void putBack(Round round) {
        add(round.change());
        all |= round.fullSync();
    }

    /** Removes and returns all pending work. */
    synchronized Round take() {
        Round round = new Round(new LocalChange(services, checks), all, waiting);
        services.clear();
        checks.clear();
        waiting = new ArrayList<>();
        all = false;
        return round;
    }
}
