package dev.praetor.consensus;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.state.command.Command;

/** A proposed command and the pending reply to its caller. Only the first result is used. */
public final class Proposal {

    private final Command command;
    private final long expectedTerm;
    private final PendingReply<Submission> reply = new PendingReply<>();
    private final long createdNanos = System.nanoTime();

    public Proposal(Command command, long expectedTerm) {
        this.command = command;
        this.expectedTerm = expectedTerm;
    }

    public Command command() {
        return command;
    }

    public long expectedTerm() {
        return expectedTerm;
    }

    /** Returns the time since the command was proposed. */
    public long waitedNanos(long nowNanos) {
        return Math.max(0, nowNanos - createdNanos);
    }

    /** Returns whether the command may be appended in the given term. */
    public boolean allowsTerm(long term) {
        return expectedTerm == Consensus.ANY_TERM || expectedTerm == term;
    }

    public Reply<Submission> reply() {
        return reply;
    }

    /**
     * Completes the reply. An exception from the caller's callback is logged and does not affect the rest of the batch.
     */
    public void complete(Submission submission) {
        try {
            reply.succeed(submission);
        } catch (RuntimeException | Error e) {
            Tasks.failed("raft_result", e);
        }
    }
}
