package dev.praetor.server.feature;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.Submission;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.feature.Feature;
import dev.praetor.state.command.Command;

/**
 * Applies the feature gate to every proposal and every new member of a Raft node. A command that waits for the first
 * use of its feature can be overtaken by later commands. Thread-safe.
 */
final class GatedConsensus extends ForwardingConsensus {

    private final FeatureGate gate;

    GatedConsensus(Consensus raft, FeatureGate gate) {
        super(raft);
        this.gate = gate;
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        Feature feature = gate.isOpen(command.feature()) ? command.type().feature() : command.feature();
        if (gate.isOpen(feature)) {
            return super.apply(command, expectedTerm);
        }
        // As with any proposal, canceling the reply does not withdraw the command.
        PendingReply<Submission> reply = new PendingReply<>();
        gate.open(feature, expectedTerm).whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                reply.succeed(new Submission.NotAccepted(ErrorCode.of(cause), String.valueOf(cause.getMessage())));
            } else {
                Reply.done().then(_ -> apply(command, expectedTerm)).whenDone(reply::complete);
            }
        });
        return reply;
    }

    @Override
    public Reply<Void> addMember(Member member) {
        return gate.admit(member);
    }
}
