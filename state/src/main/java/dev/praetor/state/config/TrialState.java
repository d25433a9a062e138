package dev.praetor.state.config;

import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A private copy of the state for trying config entry writes. Used by one thread. */
public final class TrialState {

    private final StateSnapshot base;
    private final Transaction transaction;

    public TrialState(StateSnapshot base) {
        this.base = base;
        this.transaction = new Transaction(base.tables());
    }

    /** Applies a batch and returns null, or returns why it is invalid. */
    public ApplyConfigBatch.@Nullable Rejection writeAll(List<ConfigEntry> entries) {
        begin();
        ConfigBatchRequest batch = ConfigBatchRequest.command(
                entries.stream().map(ConfigBatchRequest::upsert).toList());
        return new ApplyConfigBatch().apply(batch, transaction) instanceof ApplyConfigBatch.Rejection rejection
                ? rejection
                : null;
    }

    /** Applies a single write and returns whether it is valid. */
    public boolean write(ConfigEntry entry) {
        begin();
        try {
            new EntryStore(transaction).set(entry);
            return true;
        } catch (CommandRejectedException invalid) {
            return false;
        }
    }

    /** Deletes an entry and returns whether that is valid. */
    public boolean delete(ConfigEntry entry) {
        begin();
        try {
            new EntryStore(transaction).delete(entry);
            return true;
        } catch (CommandRejectedException invalid) {
            return false;
        }
    }

    /** Returns the state after the writes. Services that they add have no virtual IP yet. */
    public StateSnapshot snapshot() {
        return StateSnapshot.of(base.index() + 1, base.offset(), base.floor(), transaction.freeze());
    }

    private void begin() {
        transaction.takeChanges();
        transaction.begin(base.index() + 1);
    }
}
