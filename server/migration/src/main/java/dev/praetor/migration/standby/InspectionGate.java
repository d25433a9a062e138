package dev.praetor.migration.standby;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Submission;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.migration.MigrationUpdate;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.state.command.Command;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Delays a new leader's commands until it has inspected Consul's servers, which may have been recovered while Praetor
 * was down. The commands then continue in order to the {@code PhaseGate}, which rejects them after a conflict.
 * Thread-safe.
 */
public final class InspectionGate extends ForwardingConsensus {

    private record Waiting(long term, PendingReply<Boolean> admitted) {}

    @GuardedBy("this")
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    private volatile long admittedTerm = Long.MAX_VALUE;

    InspectionGate(Consensus raft) {
        super(raft);
    }

    /** From now on, each term's commands wait for {@link #admit}. Call it once, before the server leads. */
    public void enable() {
        admittedTerm = 0;
        onLeadership(_ -> rejectEndedTerms());
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        if (command.request() instanceof MigrationUpdate || leadership().term() <= admittedTerm) {
            return super.apply(command, expectedTerm);
        }
        PendingReply<Boolean> admitted = new PendingReply<>();
        // As with any proposal, canceling the reply does not withdraw the command.
        PendingReply<Submission> reply = new PendingReply<>();
        admitted.then(open -> open
                        ? super.apply(command, expectedTerm)
                        : Reply.<Submission>of(new Submission.NotAccepted(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER)))
                .whenDone(reply::complete);
        if (!enqueue(admitted)) {
            admitted.succeed(true);
        }
        return reply;
    }

    /** Passes on the waiting commands and all later ones of this term. */
    public void admit(long term) {
        for (Waiting next = nextOrOpen(term); next != null; next = nextOrOpen(term)) {
            next.admitted().succeed(next.term() == term);
        }
    }

    private synchronized boolean enqueue(PendingReply<Boolean> admitted) {
        Leadership leadership = leadership();
        return leadership.leading()
                && leadership.term() > admittedTerm
                && waiting.add(new Waiting(leadership.term(), admitted));
    }

    private synchronized @Nullable Waiting nextOrOpen(long term) {
        if (waiting.isEmpty() || waiting.element().term() > term) {
            admittedTerm = Math.max(admittedTerm, term);
            return null;
        }
        return waiting.remove();
    }

    private void rejectEndedTerms() {
        for (Waiting next = nextEnded(); next != null; next = nextEnded()) {
            next.admitted().succeed(false);
        }
    }

    private synchronized @Nullable Waiting nextEnded() {
        Leadership leadership = leadership();
        boolean ended = !waiting.isEmpty()
                && (!leadership.leading() || waiting.element().term() != leadership.term());
        return ended ? waiting.remove() : null;
    }
}
