package dev.praetor.state.query;

import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryCodec;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Writes or deletes a prepared query. Returns nothing. */
public final class ApplyPreparedQuery implements CommandHandler<PreparedQueryRequest> {

    @Override
    public @Nullable Object apply(PreparedQueryRequest command, Transaction transaction) {
        PreparedQuery query = command.query() == null ? PreparedQueryCodec.ZERO : command.query();
        QueryStore store = new QueryStore(transaction);
        switch (command.op()) {
            case PreparedQueryRequest.CREATE, PreparedQueryRequest.UPDATE -> store.set(query);
            case PreparedQueryRequest.DELETE -> store.delete(query.id());
            default -> throw new CommandRejectedException("Invalid PreparedQuery operation '" + command.op() + "'");
        }
        return null;
    }
}
