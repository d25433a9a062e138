package dev.praetor.state.table;

import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A mutable view of all tables, used by one command at a time. Owned by the apply thread.
 *
 * <p>A command starts with {@link #begin} and ends with {@link #takeChanges}. If it may fail after its first write, it
 * calls {@link #protect} first, so that {@link #rollback} can undo its writes. Other commands pay nothing for this.
 */
public final class Transaction implements StateReader {

    private final List<TableEditor<?>> tables = new ArrayList<>();
    private List<Change<?>> changes = new ArrayList<>();
    private @Unsigned long index;

    /** The versions to roll back to; null unless the command is protected. */
    private @Nullable List<TableVersion<?>> savepoint;

    /** Starts from the given table versions, in position order. */
    public Transaction(List<TableVersion<?>> versions) {
        for (TableVersion<?> version : versions) {
            tables.add(version.edit());
        }
    }

    /** Begins a command. */
    public void begin(@Unsigned long commandIndex) {
        index = commandIndex;
        savepoint = null;
    }

    /**
     * Runs a part of the current command as if it were a command of its own, with another index. It sees and rolls back
     * only its own writes, which then join those of the command.
     */
    public void runAt(@Unsigned long partIndex, Runnable part) {
        @Unsigned long commandIndex = index;
        List<TableVersion<?>> commandSavepoint = savepoint;
        List<Change<?>> commandChanges = changes;
        changes = new ArrayList<>(4);
        begin(partIndex);
        try {
            part.run();
        } finally {
            commandChanges.addAll(changes);
            changes = commandChanges;
            savepoint = commandSavepoint;
            index = commandIndex;
        }
    }

    /** Returns the index of the current command. */
    public @Unsigned long index() {
        return index;
    }

    /**
     * Enables {@link #rollback} for this command. Must be called before the first write, unless the command is already
     * protected.
     */
    public void protect() {
        if (savepoint != null) {
            return;
        }
        if (!changes.isEmpty()) {
            throw new IllegalStateException("protect() must be called before the first write");
        }
        savepoint = freeze();
    }

    /** Undoes the writes of this command. */
    public void rollback() {
        List<TableVersion<?>> versions = savepoint;
        if (versions == null) {
            if (!changes.isEmpty()) {
                throw new IllegalStateException("an unprotected command failed after it wrote");
            }
            return;
        }
        for (int position = 0; position < tables.size(); position++) {
            reset(tables.get(position), versions.get(position));
        }
        changes = new ArrayList<>();
    }

    @SuppressWarnings("unchecked") // each version is stored at its table's position
    private static <R> void reset(TableEditor<R> editor, TableVersion<?> version) {
        editor.reset((TableVersion<R>) version);
    }

    /** Publishes the current version of every table, in position order. */
    public List<TableVersion<?>> freeze() {
        List<TableVersion<?>> versions = new ArrayList<>(tables.size());
        for (TableEditor<?> table : tables) {
            versions.add(table.freeze());
        }
        return versions;
    }

    /** Adds or replaces a row, and returns the previous one. */
    public <R> @Nullable R put(Table<R> table, R row) {
        R before = table(table).put(row, index);
        changes.add(new Change<>(table, before, row));
        return before;
    }

    /** Removes a row and returns it, or null if there was none. */
    public <R> @Nullable R remove(Table<R> table, byte[] key) {
        R before = table(table).remove(key, index);
        if (before != null) {
            changes.add(new Change<>(table, before, null));
        }
        return before;
    }

    /**
     * Returns this command's writes so far, in order. The caller must not modify the list, and later writes append to
     * it.
     */
    public List<Change<?>> changes() {
        return changes;
    }

    /** Ends the command and returns its writes in order. A row written twice appears twice. */
    public List<Change<?>> takeChanges() {
        if (changes.isEmpty()) {
            return List.of();
        }
        List<Change<?>> taken = changes;
        changes = new ArrayList<>(4);
        return taken;
    }

    @Override
    @SuppressWarnings("unchecked") // each editor is stored at its table's position
    public <R> TableEditor<R> table(Table<R> table) {
        return (TableEditor<R>) tables.get(table.position());
    }
}
