package dev.praetor.interop.golden;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Dotted paths into JSON values. A segment is a field name, a list index or the wildcard {@code *}. */
final class Paths {

    private Paths() {}

    /** Returns the value at the path, or throws if there is none. */
    static @Nullable Object get(@Nullable Object value, String path) {
        Object found = value;
        for (String name : path.split("\\.", -1)) {
            if (found instanceof List<?> list) {
                found = list.get(Integer.parseInt(name));
                continue;
            }
            if (!(found instanceof Map<?, ?> map) || !map.containsKey(name)) {
                throw new IllegalArgumentException("no " + name + " of " + path + " in " + Json.write(value));
            }
            found = map.get(name);
        }
        return found;
    }

    /** Masks the value at the path, if present. */
    static void mask(@Nullable Object value, List<String> path) {
        if (value instanceof List<?>) {
            maskItems(list(value), path);
        }
        if (value instanceof Map<?, ?>) {
            maskFields(map(value), path);
        }
    }

    private static void maskItems(List<@Nullable Object> list, List<String> path) {
        String position = path.getFirst();
        if (!position.equals("*") && !position.matches("\\d+")) {
            return;
        }
        int only = position.equals("*") ? -1 : Integer.parseInt(position);
        for (int i = 0; i < list.size(); i++) {
            if (only >= 0 && only != i) {
                continue;
            }
            if (path.size() > 1) {
                mask(list.get(i), path.subList(1, path.size()));
                continue;
            }
            list.set(i, Masks.MASKED);
        }
    }

    private static void maskFields(Map<String, @Nullable Object> map, List<String> path) {
        String name = path.getFirst();
        for (String key : List.copyOf(map.keySet())) {
            if (!name.equals("*") && !name.equals(key)) {
                continue;
            }
            if (path.size() > 1) {
                mask(map.get(key), path.subList(1, path.size()));
                continue;
            }
            map.put(key, Masks.MASKED);
        }
    }

    /** Returns a field of a JSON object, or null. */
    static @Nullable Object field(@Nullable Object value, String name) {
        return value instanceof Map<?, ?> map ? map.get(name) : null;
    }

    /** Casts a value parsed by {@link Json} to a map. */
    @SuppressWarnings("unchecked") // Json creates only this map type
    static Map<String, @Nullable Object> map(@Nullable Object value) {
        return (Map<String, @Nullable Object>) Objects.requireNonNull(value);
    }

    /** Casts a value parsed by {@link Json} to a list. */
    @SuppressWarnings("unchecked") // Json creates only this list type
    static List<@Nullable Object> list(@Nullable Object value) {
        return (List<@Nullable Object>) Objects.requireNonNull(value);
    }
}
