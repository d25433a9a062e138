package dev.praetor.state.lifecycle;

import dev.praetor.model.session.SessionRequest;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Creates or destroys a session. The result is its ID, null after a destroy. */
public final class ApplySessionCommand implements CommandHandler<SessionRequest> {

    @Override
    public @Nullable Object apply(SessionRequest command, Transaction transaction) {
        SessionStore store = new SessionStore(transaction);
        return switch (command.op()) {
            case "create" -> {
                store.create(command.session());
                yield command.session().id();
            }
            case "destroy" -> {
                store.destroy(command.session().id());
                yield null;
            }
            default -> throw new CommandRejectedException("Invalid Session operation '" + command.op() + "'");
        };
    }
}
