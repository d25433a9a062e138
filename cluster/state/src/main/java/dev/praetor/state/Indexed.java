package dev.praetor.state;

import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * A query result and its index. The index increases whenever the value changes, and usually only then. Clients see at
 * least 1.
 */
public record Indexed<T extends @Nullable Object>(@Unsigned long index, T value) {

    /** Returns an empty result, for queries whose value is nullable. */
    @SuppressWarnings("NullAway") // the checker does not follow the nullness of type arguments
    public static <T extends @Nullable Object> Indexed<T> none(@Unsigned long index) {
        return new Indexed<>(index, null);
    }
}
