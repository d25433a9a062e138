package dev.praetor.envoy.resource;

/** Gives a computation its inputs and derived values, and lets the evaluator record what it depends on. */
public interface Reader {

    /**
     * Returns the current value of a key. The read counts as a dependency even if it throws.
     *
     * @throws UnavailableException if the value has not arrived yet or could not be computed
     */
    <T> T get(Key<T> key);
}
