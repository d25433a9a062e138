package dev.praetor.server.replication;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Submission;
import dev.praetor.protocol.RpcException;
import dev.praetor.state.command.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies commands in batches, at most 100 batches per second, so that client writes can interleave with them.
 * Thread-safe.
 */
final class CommandQueue {
    private static final Duration BATCH_INTERVAL = Duration.ofMillis(10);

    private final Consensus consensus;
    private final Timers timers;
    private final long term;

    CommandQueue(Consensus consensus, Timers timers, long term) {
        this.consensus = consensus;
        this.timers = timers;
        this.term = term;
    }

    /**
     * Applies all commands in order, even if some are rejected. Fails only if the term ends.
     *
     * @param batchSize how many commands may be in flight at once
     * @return the error of each command, which is empty if it was applied
     */
    Reply<List<String>> apply(List<Command> commands, int batchSize) {
        PendingReply<List<String>> done = new PendingReply<>();
        apply(commands, batchSize, new ArrayList<>(), done);
        return done;
    }

    private void apply(List<Command> commands, int batchSize, List<String> errors, PendingReply<List<String>> done) {
        Reply<Boolean> applied = Reply.of(true);
        for (Command command : commands.subList(errors.size(), Math.min(errors.size() + batchSize, commands.size()))) {
            PendingReply<String> error = new PendingReply<>();
            consensus.apply(command, term).whenDone(outcome -> error.succeed(Submission.error(outcome)));
            applied = applied.then(_ -> error.map(errors::add));
        }
        applied.whenDone(_ -> {
            Leadership leadership = consensus.leadership();
            if (!leadership.leading() || leadership.term() != term) {
                done.fail(new RpcException(Submission.NotAccepted.NOT_LEADER.reason()));
            } else if (errors.size() == commands.size()) {
                done.succeed(errors);
            } else {
                timers.schedule(BATCH_INTERVAL, () -> apply(commands, batchSize, errors, done));
            }
        });
    }
}
