package dev.praetor.server.replicas;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.replicas.Checkpoint;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.command.Command;
import dev.praetor.state.system.SystemStateModule;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts comparisons on the leader, one at a time. Requests that arrive during one share the next. Owned by the leader's executor. */
final class Initiator {
    /** Hashing can outlast an RPC's timeout, so a request returns after this time and its caller repeats it. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    private final ServerContext context;
    private final Checkpoints checkpoints;
    private final Participant participant;
    private final Results results;
    private final Executor executor;
    private boolean proposing;
    private @Nullable HashJob latest;

    Initiator(ServerContext context, Checkpoints checkpoints, Participant participant, Results results) {
        this.context = context;
        this.checkpoints = checkpoints;
        this.participant = participant;
        this.results = results;
        executor = context.tools().leaderExecutor();
    }

    /**
     * Returns a comparison at {@code minIndex} or later, or a {@linkplain ReplicaReport#RUNNING running} report.
     * Thread-safe.
     *
     * @param minIndex 0 for the next index
     */
    Reply<ReplicaReport> compare(long minIndex) {
        long next = context.consensus().stats().lastLogIndex() + 1;
        long index = minIndex <= 0 ? next : Math.min(minIndex, next);
        long deadlineNanos = context.clock().nanoTime() + MAX_WAIT.toNanos();
        PendingReply<ReplicaReport> reply = new PendingReply<>();
        executor.execute(() -> await(index, deadlineNanos, reply));
        return reply;
    }

    private void await(long index, long deadlineNanos, PendingReply<ReplicaReport> reply) {
        // Read this first: a comparison that ends between the two reads must not cause another.
        boolean running = isRunning();
        ReplicaReport report = results.report();
        Runnable again = () -> await(index, deadlineNanos, reply);
        if (report.index() >= index) {
            reply.succeed(report);
        } else if (context.clock().nanoTime() - deadlineNanos >= 0) {
            reply.succeed(ReplicaReport.withoutResult(ReplicaReport.RUNNING, index));
        } else if (running) {
            if (latest != null) {
                latest.hurry();
            }
            context.timers().schedule(CHECK_INTERVAL, () -> executor.execute(again));
        } else {
            propose(Consensus.ANY_TERM, again, reply::fail);
        }
    }

    /** Starts a comparison unless one is running. The schedule tries again if the proposal fails. */
    void startIfIdle(long term) {
        if (!isRunning()) {
            propose(term, () -> {}, _ -> {});
        }
    }

    private boolean isRunning() {
        return proposing || (latest != null && !latest.isConcluded());
    }

    private void propose(long term, Runnable started, Consumer<RpcException> failed) {
        var checkpoint =
                new Checkpoint(UUID.randomUUID().toString(), UUID.randomUUID().toString());
        Reply<Submission> proposal =
                context.consensus().apply(new Command(SystemStateModule.CHECKPOINT, checkpoint), term);
        proposing = true;
        proposal.whenDone(outcome -> executor.execute(() -> {
            proposing = false;
            HashJob job = checkpoints.find(checkpoint.id());
            if (job == null) {
                String error = Submission.error(outcome);
                failed.accept(new RpcException(
                        Submission.code(outcome), error.isEmpty() ? "the server is shutting down; try again" : error));
                return;
            }
            latest = job;
            participant.join(job);
            started.run();
        }));
    }
}
