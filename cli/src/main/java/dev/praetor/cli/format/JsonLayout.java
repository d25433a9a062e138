package dev.praetor.cli.format;

import dev.praetor.base.json.JsonNumber;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects and orders the fields of an object in a command's JSON output. Other fields in the agent's response are
 * dropped. Immutable.
 */
public final class JsonLayout {

    /**
     * A field of the output.
     *
     * @param defaultValue the value to print if the field is missing
     * @param isOptional whether to omit the field if it is empty
     * @param nested the layout of nested objects
     */
    private record Field(
            String name,
            @Nullable Object defaultValue,
            boolean isOptional,
            @Nullable JsonLayout nested) {}

    private final List<Field> fields;

    private JsonLayout(List<Field> fields) {
        this.fields = fields;
    }

    /** Creates a layout of string fields that are always printed. */
    public static JsonLayout ofStrings(String... names) {
        return new JsonLayout(List.of()).with("", names);
    }

    /** Appends fields that are always printed, with {@code defaultValue} in place of missing values. */
    public JsonLayout with(@Nullable Object defaultValue, String... names) {
        JsonLayout layout = this;
        for (String name : names) {
            layout = layout.and(new Field(name, defaultValue, false, null));
        }
        return layout;
    }

    /** Appends fields that are omitted if empty. */
    public JsonLayout optional(String... names) {
        JsonLayout layout = this;
        for (String name : names) {
            layout = layout.and(new Field(name, null, true, null));
        }
        return layout;
    }

    /** Appends a field that holds an object or a list of objects and is omitted if empty. */
    public JsonLayout optional(String name, JsonLayout nested) {
        return and(new Field(name, null, true, nested));
    }

    /** Appends a field that holds a list of objects and is printed as {@code null} if missing. */
    public JsonLayout list(String name, JsonLayout nested) {
        return and(new Field(name, null, false, nested));
    }

    /** Appends the fields of another layout. */
    public JsonLayout and(JsonLayout other) {
        List<Field> all = new ArrayList<>(fields);
        all.addAll(other.fields);
        return new JsonLayout(List.copyOf(all));
    }

    private JsonLayout and(Field field) {
        return and(new JsonLayout(List.of(field)));
    }

    /** Applies this layout to an object. */
    public Map<String, @Nullable Object> of(Map<String, @Nullable Object> object) {
        Map<String, @Nullable Object> result = new LinkedHashMap<>();
        for (Field field : fields) {
            Object value = applyNested(find(object, field.name()), field.nested());
            if (!field.isOptional() || !isEmpty(value)) {
                result.put(field.name(), value == null ? field.defaultValue() : value);
            }
        }
        return result;
    }

    /** Applies this layout to each object. */
    public List<Map<String, @Nullable Object>> of(List<Map<String, @Nullable Object>> objects) {
        return objects.stream().map(this::of).toList();
    }

    private static @Nullable Object applyNested(@Nullable Object value, @Nullable JsonLayout nested) {
        if (nested == null) {
            return value;
        }
        return switch (value) {
            case List<?> list -> nested.of(Fields.objects(list));
            case Map<?, ?> map -> nested.of(Fields.object(map));
            case null, default -> null;
        };
    }

    /** Looks up a field, falling back to a case-insensitive match as Go does. */
    private static @Nullable Object find(Map<String, @Nullable Object> object, String name) {
        if (object.containsKey(name)) {
            return object.get(name);
        }
        for (Map.Entry<String, @Nullable Object> entry : object.entrySet()) {
            if (entry.getKey().equalsIgnoreCase(name)) {
                return entry.getValue();
            }
        }
        return null;
    }

    private static boolean isEmpty(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case String text -> text.isEmpty();
            case Boolean flag -> !flag;
            case JsonNumber number -> number.text().equals("0");
            case List<?> list -> list.isEmpty();
            default -> false;
        };
    }
}
