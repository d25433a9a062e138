package dev.praetor.state.table;

/** Read access to all tables, in a published snapshot or within a transaction. */
public interface StateReader {

    <R> TableReader<R> table(Table<R> table);
}
