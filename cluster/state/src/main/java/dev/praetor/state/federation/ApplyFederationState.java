package dev.praetor.state.federation;

import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;

/** Writes or deletes a federation state. Returns {@code true}. */
public final class ApplyFederationState implements CommandHandler<FederationStateRequest> {

    @Override
    public Object apply(FederationStateRequest command, Transaction transaction) {
        FederationState state = command.state();
        if (state == null || state.datacenter().isEmpty()) {
            throw new CommandRejectedException("missing datacenter on federation state");
        }
        switch (command.op()) {
            case FederationStateRequest.UPSERT -> write(state, transaction);
            case FederationStateRequest.DELETE ->
                transaction.remove(FederationTables.STATES, FederationTables.key(state.datacenter()));
            default -> throw new CommandRejectedException("invalid federation state operation type: " + command.op());
        }
        return true;
    }

    private static void write(FederationState state, Transaction transaction) {
        FederationState existing =
                transaction.table(FederationTables.STATES).rows().get(FederationTables.key(state.datacenter()));
        @Unsigned long index = transaction.index();
        transaction.put(
                FederationTables.STATES,
                new FederationState(
                        state.datacenter(),
                        state.meshGateways(),
                        state.updatedAt(),
                        // Replicated states carry the primary's index. A write without one is made in the primary.
                        state.primaryModifyIndex() == 0 ? index : state.primaryModifyIndex(),
                        new RaftIndex(
                                existing == null ? index : existing.raftIndex().createIndex(), index)));
    }
}
