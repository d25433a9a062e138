package dev.praetor.server.watch;

/**
 * A filter on a query result, such as ACLs, tags, node metadata or health. Implementations are records of everything
 * that affects the outcome, so that equal rules share one view and its encodings.
 *
 * @param <T> the query result
 * @param <V> the filtered result
 */
public interface ViewRule<T, V> {

    /**
     * Applies the filter. Must be pure, and must return the same instance if nothing is filtered, so that the view
     * shares the encodings of the unfiltered result.
     */
    V apply(T value);

    /** An estimate of the heap that the rule keeps alive, not counting the text of the request. */
    default long retainedBytes() {
        return 0;
    }

    /** Filters nothing. */
    record Everything<T>() implements ViewRule<T, T> {

        @Override
        public T apply(T value) {
            return value;
        }
    }
}
