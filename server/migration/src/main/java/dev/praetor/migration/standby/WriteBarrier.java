package dev.praetor.migration.standby;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.migration.MigrationUpdate;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.state.command.Command;

/** Stops admitting commands, and waits for those in flight. Thread-safe. */
final class WriteBarrier extends ForwardingConsensus {
    @GuardedBy("this")
    private long closedTerm;

    @GuardedBy("this")
    private int inFlight;

    WriteBarrier(Consensus raft) {
        super(raft);
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        if (command.request() instanceof MigrationUpdate) {
            return super.apply(command, expectedTerm);
        }
        if (!enter()) {
            return Reply.of(new Submission.NotAccepted(
                    ErrorCode.NO_LEADER, LeaderHold.NO_LEADER + ": the migration has paused writes"));
        }
        PendingReply<Submission> reply = new PendingReply<>();
        Reply.defer(() -> super.apply(command, expectedTerm)).whenDone(outcome -> {
            exit();
            reply.complete(outcome);
        });
        return reply;
    }

    private boolean enter() {
        long term = leadership().term();
        synchronized (this) {
            boolean open = closedTerm == 0 || term > closedTerm;
            inFlight += open ? 1 : 0;
            return open;
        }
    }

    private synchronized void exit() {
        if (--inFlight == 0) {
            notifyAll();
        }
    }

    /** Rejects commands until the term ends or {@link #open} is called, and blocks until none is in flight. */
    synchronized void drain(long term) throws InterruptedException {
        closedTerm = Math.max(closedTerm, term);
        while (inFlight > 0) {
            wait();
        }
    }

    synchronized void open() {
        closedTerm = 0;
    }
}
