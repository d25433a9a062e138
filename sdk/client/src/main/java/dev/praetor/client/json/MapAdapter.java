package dev.praetor.client.json;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The adapter for maps with string keys. Preserves the JSON order and drops null values. */
record MapAdapter<V>(JsonAdapter<V> value) implements JsonAdapter<Map<String, V>> {

    @Override
    public Object write(Map<String, V> map) {
        Map<String, @Nullable Object> tree = new LinkedHashMap<>();
        map.forEach((key, each) -> tree.put(key, value.write(each)));
        return tree;
    }

    @Override
    public Map<String, V> read(Object tree, String path, @Nullable Map<String, V> defaults) {
        if (!(Composite.opened(tree, path) instanceof Map<?, ?> members)) {
            throw JsonException.mismatch(path, "an object", tree);
        }
        Map<String, V> values = new LinkedHashMap<>();
        members.forEach((key, each) -> {
            if (each != null) {
                String name = String.valueOf(key);
                values.put(name, value.read(each, Composite.part(path, name), null));
            }
        });
        return Collections.unmodifiableMap(values);
    }

    @Override
    public Map<String, V> absent() {
        return Map.of();
    }

    @Override
    public void inspect(Object tree, String path, FieldUsage usage) {
        // Removing an entry does not restore a default, so only unknown fields count.
        FieldUsage unknownOnly = new FieldUsage(new HashSet<>(), usage.unknown());
        ((Map<?, ?>) Composite.opened(tree, path)).forEach((key, each) -> {
            if (each != null) {
                value.inspect(each, Composite.part(path, String.valueOf(key)), unknownOnly);
            }
        });
    }
}
