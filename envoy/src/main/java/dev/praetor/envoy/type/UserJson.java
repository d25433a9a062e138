package dev.praetor.envoy.type;

import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import java.nio.charset.StandardCharsets;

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
        byte[] text = json.getBytes(StandardCharsets.UTF_8);
        if (text.length > MAX_BYTES) {
            throw new EncodingException(
                    "invalid " + setting + ": " + text.length + " bytes exceed the limit of " + MAX_BYTES);
        }
        try {
            return new Encoded(type, Encoder.encode(TypeTable.message(type), JsonTree.parse(text))).decode();
        } catch (JsonSyntaxException e) {
            throw new EncodingException("invalid " + setting + ": " + e.located());
        } catch (EncodingException e) {
            throw new EncodingException("invalid " + setting + ": " + e.getMessage());
        }
    }
}
