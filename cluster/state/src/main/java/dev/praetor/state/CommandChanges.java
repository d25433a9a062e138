package dev.praetor.state;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.Command;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Table;
import java.util.List;
import java.util.function.Consumer;

/**
 * The rows that one command wrote, in write order.
 *
 * @param index the client-visible index of the command
 * @param changes never empty; must not be modified
 */
public record CommandChanges(@Unsigned long index, Command command, List<Change<?>> changes) {

    /** Visits the changes of one table, in order. */
    public <R> void forEach(Table<R> table, Consumer<Change<R>> visitor) {
        ChangeSet.forEach(changes, table, visitor);
    }
}
