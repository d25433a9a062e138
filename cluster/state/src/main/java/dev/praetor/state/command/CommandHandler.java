package dev.praetor.state.command;

import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Applies one type of command. Stateless; runs on the apply thread. */
public interface CommandHandler<C extends Record> {

    /**
     * Applies the command.
     *
     * @return the result that the {@link CommandType} constant documents
     * @throws CommandRejectedException to reject the command; a handler that may throw after writing must protect the
     *     transaction before its first write
     */
    @Nullable
    Object apply(C command, Transaction transaction);
}
