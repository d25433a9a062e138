package dev.praetor.server.peering;

import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Submission;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * What the streams of one leader term share.
 *
 * @param executor runs one task at a time
 */
public record LeaderTerm(ServerContext context, Executor executor, long term) {

    public StateSnapshot state() {
        return context.consensus().snapshot();
    }

    public Instant now() {
        return Instant.ofEpochMilli(context.clock().wallMillis());
    }

    /** Runs a task on the executor after a delay. */
    public Timers.Timeout after(Duration delay, Runnable task) {
        return context.timers().schedule(delay, () -> executor.execute(task));
    }

    /** Proposes a command. The callback runs on the executor with the error, or an empty string. */
    public void propose(Command command, Consumer<String> done) {
        context.consensus()
                .apply(command, term)
                .whenDone(outcome -> executor.execute(() -> done.accept(Submission.error(outcome))));
    }
}
