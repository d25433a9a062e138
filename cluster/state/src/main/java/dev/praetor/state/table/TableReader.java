package dev.praetor.state.table;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.tree.OrderedTree;

/** The rows of a table, for reading. */
public interface TableReader<R> {

    /** All rows by their key. */
    OrderedTree<R> rows();

    /** Returns the rows by a secondary index. */
    OrderedTree<R> rows(Index<R> index);

    /** The index of the last command that changed a row, 0 for none. */
    @Unsigned
    long lastChange();

    /** Returns whether the table was ever written to, even if it is empty now. */
    default boolean wasWritten() {
        return lastChange() != 0 || rows().size() > 0;
    }

    /** Returns the index of the last command that changed a row in a scope. Commands write only to the local scope. */
    default @Unsigned long lastChange(Scope scope) {
        return scope.isLocal() ? lastChange() : 0;
    }
}
