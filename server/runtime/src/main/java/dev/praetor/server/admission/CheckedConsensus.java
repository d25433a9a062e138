package dev.praetor.server.admission;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Submission;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.state.command.Command;
import dev.praetor.state.precondition.Effects;
import dev.praetor.state.precondition.Precondition;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Enforces {@link Precondition}s. Every command of a term passes through its leader, which has applied all earlier
 * terms, so the leader can keep a precondition true by delaying the commands that contradict it. The log holds ordinary
 * commands, which every release applies alike.
 *
 * <p>A delayed command can be overtaken by later commands. Thread-safe.
 */
public final class CheckedConsensus extends ForwardingConsensus {

    private static final long MAX_WAITING_BYTES = HeapShare.WAITING_WRITES.bytes();
    private static final String OVERLOADED =
            "Raft is overloaded: the writes that wait for conflicting writes exceed the limit of " + MAX_WAITING_BYTES
                    + " bytes";

    private final KeyRuleGate next;
    private final WriteScheduler scheduler;

    /** Proposes commands. */
    @FunctionalInterface
    public interface Proposer {
        Reply<Submission> propose(Command command);
    }

    /**
     * @param next receives each command when its turn has come, and passes it on to {@code raft}
     * @param executor starts the writes that had to wait
     */
    public CheckedConsensus(Consensus raft, KeyRuleGate next, Executor executor) {
        super(raft);
        this.next = next;
        scheduler = new WriteScheduler(raft::snapshot, executor, MAX_WAITING_BYTES);
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        PendingReply<Submission> reply = new PendingReply<>();
        boolean accepted = scheduler.submit(new WriteScheduler.Write(
                command.request(),
                null,
                () -> Effects.of(command),
                write -> run(write, () -> next.admit(command, expectedTerm, expectedTerm != ANY_TERM), reply)));
        return accepted ? reply : Reply.of(new Submission.NotAccepted(OVERLOADED));
    }

    /**
     * Runs a write while no other command can change the facts that it relies on. Canceling the reply skips a write
     * that has not started.
     *
     * @param request the data that the write keeps in memory while it waits
     * @param body checks or plans on the latest state and proposes only through its argument. Its reply must not
     *     complete before those proposals, and must not wait for other writes
     * @return fails with {@link NotLeaderException} if the check must be repeated by the current leader
     */
    public <T> Reply<T> holding(Precondition precondition, Object request, Function<Proposer, Reply<T>> body) {
        AtomicBoolean canceled = new AtomicBoolean();
        PendingReply<T> reply = new PendingReply<>(() -> canceled.set(true));
        Supplier<Reply<T>> start =
                () -> canceled.get() ? Reply.failed(new CancellationException()) : body.apply(inCurrentTerm());
        boolean accepted = scheduler.submit(new WriteScheduler.Write(
                request, precondition.reliesOn(), precondition::effects, write -> run(write, start, reply)));
        return accepted ? reply : Reply.failed(new RpcException(OVERLOADED));
    }

    /** Returns why a client's command that writes keys would be rejected now, if it would. */
    public Reply<Optional<Submission.NotAccepted>> dryRun(Command command) {
        return next.dryRun(command)
                .map(outcome ->
                        outcome instanceof Submission.NotAccepted rejected && !rejected.equals(StoreQuota.WOULD_FIT)
                                ? Optional.of(rejected)
                                : Optional.empty());
    }

    /** Binds the proposals to the term of the check, because another leader may change the facts. */
    private Proposer inCurrentTerm() {
        Leadership checked = leadership();
        if (!checked.leading()) {
            throw new NotLeaderException("node is not the leader");
        }
        // The command names a term like a leader task's, but it is a client's and gets none of a task's exemptions.
        return command -> next.admit(command, checked.term(), false).map(submission -> {
            if (submission instanceof Submission.NotAccepted rejected
                    && leadership().term() != checked.term()) {
                throw new NotLeaderException(rejected.reason());
            }
            return submission;
        });
    }

    private <T> void run(WriteScheduler.Write write, Supplier<Reply<T>> action, PendingReply<T> reply) {
        Reply<T> started;
        try {
            started = action.get();
        } catch (RuntimeException | StackOverflowError failure) {
            started = Reply.failed(failure);
        }
        started.whenDone(outcome -> {
            scheduler.finish(write);
            Tasks.run("raft_result", () -> reply.complete(outcome));
        });
    }
}
