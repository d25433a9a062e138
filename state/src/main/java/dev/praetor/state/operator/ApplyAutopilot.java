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
        AutopilotConfig present = AutopilotTable.read(transaction);
        if (command.cas() && !indexMatches(present, command.config())) {
            return false;
        }
        long created =
                present == null ? transaction.index() : present.raftIndex().createIndex();
        transaction.put(AutopilotTable.AUTOPILOT, command.config().at(new RaftIndex(created, transaction.index())));
        return command.cas() ? true : null;
    }

    private static boolean indexMatches(@Nullable AutopilotConfig present, AutopilotConfig expected) {
        return present != null
                && present.raftIndex().modifyIndex() == expected.raftIndex().modifyIndex();
    }
}
