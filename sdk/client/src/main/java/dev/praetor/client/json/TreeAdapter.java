package dev.praetor.client.json;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The adapter for untyped trees: {@code Map<String, Object>}, the raw {@code Map} and {@code List}, or any value. */
record TreeAdapter(Class<?> type) implements JsonAdapter<Object> {
    @Override
    public Object write(Object value) {
        return value;
    }

    @Override
    public Update update(Object value) {
        return Update.untyped(value, scalar -> Update.leaf(scalar, null));
    }

    @Override
    public Object read(Object tree, String place, @Nullable Object defaults) {
        Object value = type == Object.class ? tree : Composite.opened(tree, place);
        if (!type.isInstance(value)) {
            throw JsonException.mismatch(place, type == Map.class ? "an object" : "a list", tree);
        }
        return value;
    }
}
