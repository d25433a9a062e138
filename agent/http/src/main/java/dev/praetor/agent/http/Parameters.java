package dev.praetor.agent.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The decoded query string. */
public interface Parameters {

    /** Returns the first value of a parameter: {@code null} if it is absent, or empty if it has no value. */
    @Nullable
    String first(String name);

    /** Returns the first value, or an empty string if the parameter is absent. */
    default String text(String name) {
        String value = first(name);
        return value == null ? "" : value;
    }

    /** Whether the parameter is present, with or without a value. */
    default boolean has(String name) {
        return first(name) != null;
    }

    /**
     * Like {@link #has}, for a flag that makes a request destructive.
     *
     * @throws HttpError 400 for a false value, which Consul takes for true
     */
    default boolean hasDestructive(String name) {
        if (text(name).matches("(?i)false|f|0|no|off")) {
            throw new HttpError(
                    400,
                    "Invalid query parameter: " + name + "=" + text(name)
                            + " - this flag has no false value, so nothing was done. Omit it instead");
        }
        return has(name);
    }

    /**
     * Returns the raw bytes of the first value, which need not be UTF-8, or {@code null} if the parameter is absent. Do
     * not modify the array.
     */
    byte @Nullable [] firstBytes(String name);

    /** Returns all values in order. */
    List<String> all(String name);

    boolean isEmpty();

    /** Returns a copy that lacks every value of a parameter. */
    Parameters without(String name);

    /** Encodes all parameters like Go's {@code url.Values.Encode}: escaped and sorted by key. */
    String encode();
}
