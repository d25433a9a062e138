package dev.praetor.server.replication;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.protocol.RpcException;
import dev.praetor.state.command.Command;
import java.time.Duration;
import java.util.List;

/**
 * Applies commands in batches, at most 100 batches per second, so that client writes can interleave with them.
 * Thread-safe.
 */
final class CommandQueue {

    private static final Duration BATCH_INTERVAL = Duration.ofMillis(10);

    private final Consensus consensus;
    private final Timers timers;
    private final int batchSize;

    /**
     * @param batchSize how many commands may be in flight at once
     */
    CommandQueue(Consensus consensus, Timers timers, int batchSize) {
        this.consensus = consensus;
        this.timers = timers;
        this.batchSize = batchSize;
    }

    /**
     * Applies the commands in order within a term. Fails with {@link RpcException} at the first rejected command and
     * skips the remaining batches.
     */
    Reply<Void> apply(long term, List<Command> commands) {
        if (commands.isEmpty()) {
            return Reply.done();
        }
        PendingReply<Void> done = new PendingReply<>();
        apply(term, commands, done);
        return done;
    }

    private void apply(long term, List<Command> commands, PendingReply<Void> done) {
        int count = Math.min(batchSize, commands.size());
        Reply<Void> applied = Reply.done();
        for (Command command : commands.subList(0, count)) {
            Reply<Void> next = applyOne(command, term);
            applied = applied.then(_ -> next);
        }
        applied.whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void> || count == commands.size()) {
                done.complete(outcome);
            } else {
                timers.schedule(BATCH_INTERVAL, () -> apply(term, commands.subList(count, commands.size()), done));
            }
        });
    }

    private Reply<Void> applyOne(Command command, long term) {
        PendingReply<Void> applied = new PendingReply<>();
        consensus.apply(command, term).whenDone(outcome -> {
            String error = Submission.error(outcome);
            if (error.isEmpty()) {
                applied.complete(Outcome.done());
            } else {
                applied.fail(new RpcException(Submission.code(outcome), error));
            }
        });
        return applied;
    }
}
