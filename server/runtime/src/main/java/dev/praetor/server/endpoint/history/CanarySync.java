package dev.praetor.server.endpoint.history;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateSync;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.TicketedWrite;
import dev.praetor.server.endpoint.candidate.CandidateWrites;
import org.jspecify.annotations.Nullable;

/** A sync in two steps: {@link #start} offers its plan to the canaries, and {@link #call} stores the same plan. */
record CanarySync(Sync sync, Clock clock) implements TicketedWrite<CandidateSync, Boolean> {

    Reply<RpcResponse<Candidate>> start(CandidateSync request, Permissions permissions) {
        return sync.execute(
                request.sync(),
                permissions,
                (held, plan) -> new CandidateWrites(held, clock).start(request, plan.command(), permissions));
    }

    /** The transaction ends the candidate, like any write to its keys. */
    @Override
    public Reply<RpcResponse<Boolean>> call(CandidateSync request, Permissions permissions) {
        return sync.execute(request.sync(), permissions, (held, plan) -> {
            new CandidateWrites(held, clock).requireTried(request, plan.command());
            return Sync.apply(held, plan);
        });
    }

    @Override
    public Boolean responseTo(@Nullable Object result, Permissions permissions) {
        return sync.responseTo(result, permissions);
    }

    @Override
    public boolean needsResult() {
        return sync.needsResult();
    }
}
