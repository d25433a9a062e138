package dev.praetor.server.endpoint.history;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.journal.JournalView;
import dev.praetor.state.command.Command;
import dev.praetor.state.precondition.Precondition;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The write that carries out a rollback or sync.
 *
 * @param index the index of the state that it was planned on
 * @param changed the number of objects that it changes
 * @param command null if nothing has to change
 * @param excluded the prefixes that a rollback skips
 * @param expired the keys that a rollback skips
 */
record WritePlan(
        @Unsigned long index, int changed, @Nullable Command command, List<String> excluded, List<String> expired) {

    WritePlan(@Unsigned long index, int changed, @Nullable Command command) {
        this(index, changed, command, List.of(), List.of());
    }

    /**
     * Plans a write and applies it. Conflicting writes wait while the final plan is made and applied.
     *
     * @param planner throws if the request is denied or invalid
     * @param unchanged returns the part of the state that the plan for a command relies on
     * @param apply proposes the plan's command, if it has one
     */
    static <R> Reply<R> execute(
            JournalReads reads,
            Proposals proposals,
            Object request,
            Function<JournalView, WritePlan> planner,
            Function<Command, Precondition> unchanged,
            BiFunction<Proposals, WritePlan, Reply<R>> apply) {
        // Plan once without blocking other writes, so that a denied or invalid request does not delay them.
        return reads.read(true, planner).then(first -> {
            Command command = first.command();
            if (command == null) {
                return apply.apply(proposals, first);
            }
            return proposals.holding(unchanged.apply(command), request, held -> {
                Reply<WritePlan> current =
                        held.state().index() == first.index() ? Reply.of(first) : reads.read(false, planner);
                return current.then(plan -> apply.apply(held, plan));
            });
        });
    }
}
