package dev.praetor.state.lifecycle;

import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.kv.Tombstones;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.ReplayRule;
import org.jspecify.annotations.Nullable;

/** Reaps KV tombstones and the marks of deleted subjects. Returns nothing. */
public final class ReapTombstones implements CommandHandler<TombstoneRequest> {

    @Override
    public @Nullable Object apply(TombstoneRequest command, Transaction transaction) {
        if (!command.op().equals("reap")) {
            throw new CommandRejectedException("Invalid Tombstone operation '" + command.op() + "'");
        }
        Tombstones.reap(transaction, command.reapIndex(), ReplayRule.KEY_INDEXES.appliesTo(transaction));
        MarkStore.reap(transaction, command.reapIndex());
        return null;
    }
}
