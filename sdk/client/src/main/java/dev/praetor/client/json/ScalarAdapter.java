package dev.praetor.client.json;

import java.math.BigDecimal;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The adapter for a scalar. Numbers and booleans may be quoted, because key values are strings.
 *
 * @param expected describes the type in error messages, such as {@code an integer}
 * @param write returns a string, number or boolean
 * @param parse throws any {@link RuntimeException} if the string is invalid
 */
record ScalarAdapter<T>(
        String expected,
        Class<?> treeType,
        Function<T, Object> write,
        Function<String, T> parse,
        @Nullable T whenAbsent)
        implements JsonAdapter<T> {

    @Override
    public @Nullable Object write(T value) {
        return write.apply(value);
    }

    @Override
    public T read(Object tree, String path, @Nullable T defaults) {
        if (tree instanceof String || treeType.isInstance(tree)) {
            try {
                return parse.apply(tree instanceof BigDecimal number ? number.toString() : String.valueOf(tree));
            } catch (RuntimeException invalid) {
                // Reported below, with the path.
            }
        }
        throw JsonException.mismatch(path, expected, tree);
    }

    @Override
    public @Nullable T absent() {
        return whenAbsent;
    }
}
