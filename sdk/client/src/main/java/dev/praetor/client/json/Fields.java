package dev.praetor.client.json;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A JSON object in an agent's response. A field that is missing or null reads as empty or zero. */
public record Fields(Map<?, ?> tree) {
    /** Wraps a tree. Anything but an object has no fields. */
    public static Fields of(@Nullable Object tree) {
        return new Fields(tree instanceof Map<?, ?> map ? map : Map.of());
    }

    public String text(String name) {
        return tree.get(name) instanceof String text ? text : "";
    }

    public long number(String name) {
        return tree.get(name) instanceof BigDecimal number ? number.longValue() : 0;
    }

    public Fields object(String name) {
        return of(tree.get(name));
    }

    public List<Fields> objects(String name) {
        return list(name).stream().map(Fields::of).toList();
    }

    public List<String> texts(String name) {
        return list(name).stream().map(String::valueOf).toList();
    }

    public Map<String, String> textMap(String name) {
        Map<String, String> strings = new TreeMap<>();
        object(name).tree.forEach((key, value) -> strings.put(String.valueOf(key), Objects.toString(value, "")));
        return strings;
    }

    private List<?> list(String name) {
        return tree.get(name) instanceof List<?> list ? list : List.of();
    }

    /** Omits the values, which may be secrets. */
    @Override
    public String toString() {
        return tree.keySet().toString();
    }
}
