package dev.praetor.client.json;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value to write over a stored one, divided into the parts that {@link DocumentEditor} changes separately.
 *
 * @param tree the new value; null removes a field
 * @param adapter tells whether a stored tree already means this value; null compares the trees themselves
 * @param partial whether the fields match leniently and other stored fields stay, as for a record
 */
public record Update(
        @Nullable Object tree,
        @Nullable JsonAdapter<?> adapter,
        Map<String, Update> fields,
        List<Update> elements,
        boolean partial) {

    /** Removes a field. */
    public static final Update REMOVAL = leaf(null, new TreeAdapter(Object.class));

    static Update leaf(@Nullable Object tree, @Nullable JsonAdapter<?> adapter) {
        return new Update(tree, adapter, Map.of(), List.of(), false);
    }

    static Update object(@Nullable JsonAdapter<?> adapter, Map<String, Update> fields, boolean partial) {
        Map<String, @Nullable Object> tree = new LinkedHashMap<>();
        fields.forEach((name, field) -> {
            if (!field.isRemoval()) {
                tree.put(name, field.tree);
            }
        });
        return new Update(tree, adapter, fields, List.of(), partial);
    }

    static Update list(@Nullable JsonAdapter<?> adapter, List<Update> elements) {
        return new Update(elements.stream().map(Update::tree).toList(), adapter, Map.of(), elements, false);
    }

    /** Returns the update for any supported value, by the classes of the objects in it. */
    public static Update of(Object value) {
        return untyped(value, each -> JsonAdapters.forValue(each).update(each)).explicit();
    }

    /** Divides maps and collections, and passes everything else to {@code leaves}. */
    static Update untyped(@Nullable Object value, Function<Object, Update> leaves) {
        if (value instanceof Map<?, ?> map) {
            Map<String, Update> fields = new LinkedHashMap<>();
            map.forEach((name, each) -> fields.put(String.valueOf(name), untyped(each, leaves)));
            return object(null, fields, false);
        }
        if (value instanceof Collection<?> list) {
            return list(null, list.stream().map(each -> untyped(each, leaves)).toList());
        }
        return value == null ? leaf(null, null) : leaves.apply(value);
    }

    /** Also writes zero and empty fields that are not stored yet, because a reader may have other defaults. */
    private Update explicit() {
        if (!(tree instanceof Map)) {
            return this;
        }
        Map<String, Update> copy = new LinkedHashMap<>();
        fields.forEach((name, field) -> copy.put(name, field.explicit()));
        return object(null, copy, partial);
    }

    /** Returns the update that applies this one to a field of an object. */
    public Update inField(String name) {
        return object(null, Map.of(name, this), true);
    }

    /** Without an adapter, null is JSON's null. */
    boolean isRemoval() {
        return tree == null && adapter != null;
    }

    /** Returns whether a stored tree, or null for none, already means this value. */
    boolean matches(@Nullable Object stored) {
        return Objects.equals(tree, normalize(stored));
    }

    /** Returns a stored tree as the adapter would write it, or unchanged if it has another type. */
    @Nullable
    Object normalize(@Nullable Object stored) {
        try {
            return adapter == null ? stored : normalize(adapter, stored);
        } catch (JsonException mismatch) {
            return stored;
        }
    }

    private static <T> @Nullable Object normalize(JsonAdapter<T> adapter, @Nullable Object stored) {
        T value = stored == null ? adapter.absent() : adapter.read(stored, "", null);
        return value == null ? null : adapter.write(value);
    }

    /** Returns the stored name of one of the fields, or null if it is not stored. */
    public @Nullable String storedName(Collection<?> stored, String field) {
        if (stored.contains(field)) {
            return field;
        }
        return partial
                ? Names.find(
                        stored.stream()
                                .filter(name -> !fields.containsKey(name))
                                .toList(),
                        field,
                        "")
                : null;
    }

    /** Returns the tree with the field names of a stored record of the same type. */
    @Nullable
    Object spelledLike(@Nullable Object example) {
        if (!partial || !(example instanceof Map<?, ?> stored)) {
            return tree;
        }
        Map<String, @Nullable Object> spelled = new LinkedHashMap<>();
        fields.forEach((name, field) -> {
            String spelling = Objects.requireNonNullElse(
                    storedName(stored.keySet(), name), Names.inStyleOf(stored.keySet(), name));
            if (!field.isRemoval()) {
                spelled.put(spelling, field.spelledLike(stored.get(spelling)));
            }
        });
        return spelled;
    }

    /** Whether a stored value has fields, at any depth, that the application has not seen. */
    boolean omitsFieldsOf(@Nullable Object stored) {
        if (stored instanceof List<?> list) {
            return !elements.isEmpty() && list.stream().anyMatch(elements.get(0)::omitsFieldsOf);
        }
        Map<?, ?> unseen = new LinkedHashMap<>(Fields.of(stored).tree());
        for (Map.Entry<String, Update> field : fields.entrySet()) {
            if (field.getValue().omitsFieldsOf(unseen.remove(storedName(unseen.keySet(), field.getKey())))) {
                return true;
            }
        }
        return partial && !unseen.isEmpty();
    }
}
