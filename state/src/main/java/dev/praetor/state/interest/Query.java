package dev.praetor.state.interest;

import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;

/**
 * A read of the state, as a pure function. Implementations are records of the query's parameters. Equal queries share
 * one evaluation, so a query must hold nothing specific to a caller, such as a token or filter.
 */
public interface Query<T> {

    /** Evaluates on any thread; the value is immutable and is shared between callers. */
    Indexed<T> run(StateSnapshot snapshot);

    /** Returns the rows that the result depends on, which are the same for every snapshot. */
    Interest interest();
}
