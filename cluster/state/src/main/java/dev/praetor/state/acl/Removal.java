package dev.praetor.state.acl;

import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Deletes rows from one table, skipping any that do not exist.
 *
 * @param keys extracts the IDs or names from the command
 */
public record Removal<C extends Record>(Table<?> table, Function<C, @Nullable List<String>> keys)
        implements CommandHandler<C> {

    @Override
    public @Nullable Object apply(C command, Transaction transaction) {
        List<String> removed = keys.apply(command);
        if (removed != null) {
            removed.forEach(key -> transaction.remove(table, AclTables.key(key)));
        }
        return null;
    }
}
