package dev.praetor.envoy.resource;

/**
 * Identifies a value: either an input, or a {@link Derived} value. Keys are records, and equal keys share one value.
 * Values are immutable and never null, and an equal value means that nothing has changed.
 *
 * @param <T> the type of the value
 */
public interface Key<T> {

    /** Returns a short phrase for status messages, such as {@code discovery chain of "web"}. */
    default String describe() {
        return getClass().getSimpleName();
    }
}
