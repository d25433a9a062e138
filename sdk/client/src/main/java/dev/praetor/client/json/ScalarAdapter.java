package dev.praetor.client.json;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The adapter for a scalar. Numbers and booleans may be quoted, because key values are strings.
 *
 * @param expected describes the type in error messages, such as {@code an integer}
 * @param write returns a string, number or boolean
 * @param parse throws any {@link RuntimeException} if the string is invalid
 * @param verbatim whether surrounding whitespace is part of the value
 */
record ScalarAdapter<T>(
        String expected,
        Class<?> treeType,
        Function<T, Object> write,
        Function<String, T> parse,
        @Nullable T whenAbsent,
        boolean verbatim)
        implements JsonAdapter<T> {

    ScalarAdapter(
            String expected,
            Class<?> treeType,
            Function<T, Object> write,
            Function<String, T> parse,
            @Nullable T whenAbsent) {
        this(expected, treeType, write, parse, whenAbsent, false);
    }

    @Override
    public @Nullable Object write(T value) {
        return write.apply(value);
    }

    @Override
    public T read(Object tree, String path, @Nullable T defaults) {
        if (tree instanceof String || treeType.isInstance(tree)) {
            try {
                String text = tree.toString();
                return parse.apply(verbatim ? text : text.strip());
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
