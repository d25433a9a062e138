package dev.praetor.server.endpoint.history;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.Author;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.TicketedWrite;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.state.command.Command;
import dev.praetor.state.precondition.Precondition;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes and deletes keys under a prefix in one transaction, which every release can apply. Returns whether anything
 * changed.
 *
 * <p>The operations are unconditional, and the precondition on the prefix keeps the plan valid until they are applied.
 * Check-and-set operations would not notice a new key, and would break repeats: the result of a large transaction does
 * not fit into its receipt, so the receipt alone must prove that the sync succeeded.
 */
record Sync(JournalReads reads, Proposals proposals, boolean keyList) implements TicketedWrite<SyncRequest, Boolean> {

    @Override
    public Reply<RpcResponse<Boolean>> call(SyncRequest request, Permissions permissions) {
        return execute(request, permissions, Sync::apply);
    }

    /** Plans a sync, and passes the plan to an action while no other write can change the prefix or its candidate. */
    <R> Reply<R> execute(
            SyncRequest request, Permissions permissions, BiFunction<Proposals, WritePlan, Reply<R>> action) {
        return WritePlan.execute(
                reads,
                proposals.by(permissions, Author.SYNC, request.message()),
                request,
                view -> new KeySync(view, request, permissions, keyList).plan(),
                _ -> Precondition.onKeys(KeySync.selection(request)),
                action);
    }

    /** Fails as {@link #call} would in the current state, but writes nothing and delays no other write. */
    Reply<RpcResponse<Boolean>> check(SyncRequest request, Permissions permissions) {
        return reads.read(true, view -> new KeySync(view, request, permissions, keyList).preview())
                .then(plan -> {
                    Command command = plan.command();
                    Reply<Void> admitted = command == null ? Reply.done() : proposals.dryRun(command);
                    return admitted.map(_ -> RpcResponse.written(command != null, plan.index()));
                });
    }

    static Reply<RpcResponse<Boolean>> apply(Proposals proposals, WritePlan plan) {
        Command command = plan.command();
        return command == null
                ? Reply.of(RpcResponse.written(false, plan.index()))
                : proposals.propose(command, "").map(applied -> RpcResponse.written(true, applied.index()));
    }

    @Override
    public Boolean responseTo(@Nullable Object result, Permissions permissions) {
        return true;
    }

    @Override
    public boolean needsResult() {
        return false;
    }
}
