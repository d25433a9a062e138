package dev.praetor.envoy.type;

import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the Envoy JSON that users write in escape hatches such as {@code envoy_cluster_json}. */
public final class UserJson {

    static final int MAX_BYTES = 1 << 20;

    private UserJson() {}

    /**
     * Parses and checks a message. Field names may be in snake case or camel case, and {@code @type} is optional.
     *
     * @param setting the name of the setting, for errors
     * @param type the full name of the expected message type
     * @return the {@linkplain Encoded#decode canonical tree}
     * @throws EncodingException with the setting and the path of the offending value
     */
    public static Message parse(String setting, String json, String type) {
        Object tree = read(setting, json);
        try {
            return new Encoded(type, Encoder.encode(TypeTable.message(type), tree)).decode();
        } catch (EncodingException e) {
            throw new EncodingException("invalid " + setting + ": " + e.getMessage());
        }
    }

    /** Parses a JSON object without checking it against a type. */
    public static Map<?, ?> parseObject(String setting, String json) {
        if (read(setting, json) instanceof Map<?, ?> object) {
            return object;
        }
        throw new EncodingException("invalid " + setting + ": expected a JSON object");
    }

    /** Parses any number of comma-separated JSON objects without checking them against a type. */
    public static List<?> parseObjects(String setting, String json) {
        if (read(setting, "[" + json + "]") instanceof List<?> list
                && list.stream().allMatch(Map.class::isInstance)) {
            return list;
        }
        throw new EncodingException("invalid " + setting + ": expected JSON objects that are separated by commas");
    }

    private static @Nullable Object read(String setting, String json) {
        byte[] text = json.getBytes(StandardCharsets.UTF_8);
        if (text.length > MAX_BYTES) {
            throw new EncodingException(
                    "invalid " + setting + ": " + text.length + " bytes exceed the limit of " + MAX_BYTES);
        }
        try {
            return JsonTree.parse(text);
        } catch (JsonSyntaxException e) {
            throw new EncodingException("invalid " + setting + ": " + e.messageWithPosition());
        }
    }
}
