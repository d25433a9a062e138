package dev.praetor.agent.discover;

import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A value in a parsed JSON or YAML document. A missing field, or one of another type, reads as empty. */
record JsonNode(@Nullable Object value) {

    /** Parses a JSON object. */
    static JsonNode parse(byte[] json) throws IOException {
        try {
            if (JsonTree.parse(json) instanceof Map<?, ?> object) {
                return new JsonNode(object);
            }
            throw new IOException("expected a JSON object");
        } catch (JsonSyntaxException malformed) {
            throw new IOException("invalid JSON: " + malformed.messageWithPosition(), malformed);
        }
    }

    JsonNode get(String... path) {
        Object node = value;
        for (String name : path) {
            node = node instanceof Map<?, ?> object ? object.get(name) : null;
        }
        return new JsonNode(node);
    }

    boolean has(String name) {
        return get(name).value != null;
    }

    /** Returns a string, number or boolean as text. */
    String text(String... path) {
        Object found = get(path).value;
        return found == null || found instanceof Map<?, ?> || found instanceof List<?> ? "" : found.toString();
    }

    List<JsonNode> list(String... path) {
        return get(path).value instanceof List<?> items
                ? items.stream().map(JsonNode::new).toList()
                : List.of();
    }

    Map<String, JsonNode> fields(String... path) {
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        if (get(path).value instanceof Map<?, ?> object) {
            object.forEach((name, field) -> fields.put(String.valueOf(name), new JsonNode(field)));
        }
        return fields;
    }

    /** Omits the value, which may hold credentials. */
    @Override
    public String toString() {
        return "JsonNode";
    }
}
