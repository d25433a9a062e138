package dev.praetor.state.operator;

import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.operator.AutopilotSetConfigRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Replaces the autopilot settings. Returns whether it did for {@code cas}, otherwise nothing. */
public final class ApplyAutopilot implements CommandHandler<AutopilotSetConfigRequest> {

    @Override
    public @Nullable Object apply(AutopilotSetConfigRequest command, Transaction transaction) {
        AutopilotConfig existing = AutopilotTable.read(transaction);
        if (command.cas() && !indexMatches(existing, command.config())) {
            return false;
        }
        long created =
                existing == null ? transaction.index() : existing.raftIndex().createIndex();
        transaction.put(
                AutopilotTable.AUTOPILOT, command.config().withRaftIndex(new RaftIndex(created, transaction.index())));
        return command.cas() ? true : null;
    }

    private static boolean indexMatches(@Nullable AutopilotConfig existing, AutopilotConfig expected) {
        return existing != null
                && existing.raftIndex().modifyIndex() == expected.raftIndex().modifyIndex();
    }
}
