package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Submission;
import dev.praetor.rpc.NotLeaderException;

/** Translates JRaft statuses. */
final class Statuses {

    static final String NOT_LEADER = Submission.NotAccepted.NOT_LEADER.reason();

    static final Submission LEADERSHIP_LOST = new Submission.Unknown("leadership lost while committing log");

    /** JRaft's message for a command that it did not append. */
    static final String ENGINE_NOT_LEADER = "Is not leader.";

    private static final String ENGINE_TRANSFERRING = "Is transferring leadership.";

    private Statuses() {}

    static <T> Reply<T> notLeader() {
        return Reply.failed(new NotLeaderException(NOT_LEADER));
    }

    /** Completes a reply that has no value. */
    static void finish(Status status, PendingReply<Void> reply) {
        if (status.isOk()) {
            reply.complete(Outcome.done());
            return;
        }
        boolean lost = switch (status.getRaftError()) {
            case EPERM, EAGAIN, ENODESHUTDOWN -> true;
            default -> false;
        };
        reply.fail(
                lost
                        ? new NotLeaderException(NOT_LEADER)
                        : new IllegalStateException(String.valueOf(status.getErrorMsg())));
    }

    /**
     * Translates the status of a failed command. JRaft uses the same code for commands that were never appended and for
     * commands that may have been. The former are recognized by their message; all others have an unknown outcome.
     */
    static Submission submission(Status status) {
        String message = String.valueOf(status.getErrorMsg());
        if (status.getRaftError() == RaftError.EBUSY) {
            return message.equals(ENGINE_TRANSFERRING)
                    ? Submission.NotAccepted.NOT_LEADER
                    : new Submission.NotAccepted("Raft is overloaded: " + message);
        }
        if (status.getRaftError() == RaftError.EPERM) {
            if (message.equals(ENGINE_NOT_LEADER)) {
                return Submission.NotAccepted.NOT_LEADER;
            }
            if (message.startsWith("expected_term=")) {
                return new Submission.NotAccepted("the leader's term changed");
            }
            return LEADERSHIP_LOST;
        }
        return new Submission.Unknown(message);
    }
}
