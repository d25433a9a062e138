package dev.praetor.client.json;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The adapter for {@code Map<String, Object>} and the raw {@code Map} and {@code List}, whose values are trees. */
record TreeAdapter(Class<?> type) implements JsonAdapter<Object> {
    @Override
    public Object write(Object value) {
        return value;
    }

    @Override
    public Object read(Object tree, String place, @Nullable Object defaults) {
        Object value = Composite.opened(tree, place);
        if (!type.isInstance(value)) {
            throw JsonException.mismatch(place, type == Map.class ? "an object" : "a list", tree);
        }
        return value;
    }
}
