package dev.praetor.state.config;

import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.ReplayRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A private copy of the state for trying config entry writes. Used by one thread. */
public final class TrialState {

    private final StateSnapshot base;
    private final Transaction transaction;

    private TrialState(StateSnapshot base) {
        this.base = base;
        this.transaction = new Transaction(base.tables());
    }

    /** Returns a copy that uses {@link ReplayRule#CHAIN_RULES}, as every write of this release does. */
    public static TrialState of(StateSnapshot base) {
        TrialState trial = new TrialState(base);
        trial.begin();
        SystemStateModule.SYSTEM_METADATA.apply(
                UsedFeatures.store(ReplayRule.CHAIN_RULES.feature()), trial.transaction);
        return trial;
    }

    /** Applies a config entry command, and returns its error or an empty string. */
    public String apply(Command command) {
        begin();
        try {
            return command.type().apply(command.request(), transaction) instanceof ApplyConfigBatch.Rejection rejection
                    ? rejection.error()
                    : "";
        } catch (CommandRejectedException invalid) {
            return invalid.text();
        }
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

    /** Returns the state after the writes. Services that they add have no virtual IP yet. */
    public StateSnapshot snapshot() {
        return StateSnapshot.of(base.index() + 1, base.offset(), base.floor(), transaction.freeze());
    }

    private void begin() {
        transaction.takeChanges();
        transaction.begin(base.index() + 1);
    }
}
