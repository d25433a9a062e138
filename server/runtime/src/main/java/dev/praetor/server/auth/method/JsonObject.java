package dev.praetor.server.auth.method;

import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object that reports errors in the wording of Go's decoder.
 *
 * @param type the name of the Go target type
 */
record JsonObject(String type, Map<String, @Nullable Object> members) {

    /**
     * Parses a document. JSON {@code null} yields an empty object.
     *
     * @throws MethodException with Go's message if the document is not an object
     */
    @SuppressWarnings("unchecked") // JSON object keys are strings
    static JsonObject parse(byte[] json, String type) throws MethodException {
        Object parsed;
        try {
            parsed = JsonTree.parse(json);
        } catch (JsonSyntaxException malformed) {
            throw new MethodException(String.valueOf(malformed.getMessage()));
        }
        if (parsed == null) {
            return new JsonObject(type, Map.of());
        }
        if (parsed instanceof Map<?, ?> members) {
            return new JsonObject(type, (Map<String, @Nullable Object>) members);
        }
        throw wrongType(parsed, "value of type " + type);
    }

    /** Returns Go's type mismatch error. */
    static MethodException wrongType(@Nullable Object value, String expected) {
        String kind = switch (value) {
            case null -> "null";
            case Map<?, ?> map -> "object";
            case List<?> list -> "array";
            case String text -> "string";
            case Boolean flag -> "bool";
            default -> "number";
        };
        return new MethodException("json: cannot unmarshal " + kind + " into Go " + expected);
    }

    @Nullable
    Object get(String name) {
        return members.get(name);
    }

    /**
     * Returns a string member, or an empty string if absent.
     *
     * @throws MethodException with Go's message if the member has another type
     */
    String text(String name) throws MethodException {
        Object value = members.get(name);
        if (value == null || value instanceof String) {
            return value == null ? "" : (String) value;
        }
        throw wrongType(value, "struct field " + field(name) + " of type string");
    }

    /** Returns Go's name for a field. Anonymous types have an empty type name. */
    private String field(String name) {
        int dot = type.indexOf('.');
        return (dot < 0 ? "" : type.substring(dot + 1)) + "." + name;
    }
}
