package dev.praetor.state;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.Command;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The old and new versions of the rows that one or more commands touched, in write order. A row appears once per write.
 * Immutable.
 */
public final class ChangeSet {

    public static final ChangeSet EMPTY = new ChangeSet(List.of(), List.of());

    private final List<CommandChanges> commands;
    private final List<Change<?>> changes;

    private ChangeSet(List<CommandChanges> commands, List<Change<?>> changes) {
        this.commands = commands;
        this.changes = changes;
    }

    /** Wraps the changes of one command. The caller must not modify the list afterwards. */
    public static ChangeSet of(@Unsigned long index, Command command, List<Change<?>> changes) {
        return changes.isEmpty() ? EMPTY : new ChangeSet(List.of(new CommandChanges(index, command, changes)), changes);
    }

    /** Concatenates the changes of several commands. */
    public static ChangeSet merged(List<ChangeSet> parts) {
        if (parts.size() == 1) {
            return parts.getFirst();
        }
        List<CommandChanges> commands = new ArrayList<>(parts.size());
        List<Change<?>> changes = new ArrayList<>();
        for (ChangeSet part : parts) {
            commands.addAll(part.commands);
            changes.addAll(part.changes);
        }
        return new ChangeSet(commands, changes);
    }

    /**
     * Returns the changes per command, in log order, omitting commands that changed nothing. The caller must not modify
     * the list.
     */
    public List<CommandChanges> commands() {
        return commands;
    }

    public boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Returns all changes. The caller must not modify the list. */
    public List<Change<?>> changes() {
        return changes;
    }

    /** Visits the changes of one table, in order. */
    public <R> void forEach(Table<R> table, Consumer<Change<R>> visitor) {
        forEach(changes, table, visitor);
    }

    @SuppressWarnings("unchecked") // the table determines the row type
    static <R> void forEach(List<Change<?>> changes, Table<R> table, Consumer<Change<R>> visitor) {
        for (Change<?> change : changes) {
            if (change.table() == table) {
                visitor.accept((Change<R>) change);
            }
        }
    }
}
