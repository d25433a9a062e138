package dev.praetor.state.interest;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import org.jspecify.annotations.Nullable;

/**
 * A read of the state, as a pure function. Implementations are records of the query's parameters. Equal queries share
 * one evaluation, so a query holds a caller's permissions or filter only if they let it skip most rows.
 */
public interface Query<T> {

    /** Evaluates on any thread; the value is immutable and is shared between callers. */
    Indexed<T> run(StateSnapshot snapshot);

    /**
     * Returns the same as {@link #run}, but may reuse the unchanged parts of an earlier result.
     *
     * @param since the index of a snapshot on which the earlier result was valid
     */
    default Indexed<T> update(StateSnapshot snapshot, T earlier, @Unsigned long since) {
        return run(snapshot);
    }

    /** Returns the rows that the result depends on. See {@link #interestOf} if they depend on the state. */
    Interest interest();

    /**
     * Returns the rows that a particular result depends on, for a query that knows them only after it has run. They
     * replace {@link #interest} until the next evaluation, so they must cover every change that could alter this
     * result.
     *
     * @return null if the query's interest never changes
     */
    default @Nullable Interest interestOf(T result) {
        return null;
    }

    /**
     * Returns the part of the result's index that comes from outside its interest, or 0 if there is none. For example,
     * a config entry query reports the index of the whole table, as in Consul. When another entry changes, new reads
     * report the higher index, but parked queries are not woken.
     */
    default @Unsigned long sharedIndex(StateSnapshot snapshot) {
        return 0;
    }

    /** Estimates the heap that the query's own permissions and compiled filters keep alive. */
    default long retainedBytes() {
        return 0;
    }
}
