package dev.praetor.cli.client;

import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A response from the agent.
 *
 * @param headers keyed by lowercase name
 */
public record AgentResponse(int status, Map<String, String> headers, byte[] body) {

    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** Returns this response if its status is 200, and throws otherwise. */
    public AgentResponse requireSuccess() throws ClientException {
        if (status == 200) {
            return this;
        }
        throw new ClientException("Unexpected response code: " + status + " (" + text().strip() + ")");
    }

    /** Parses the body of a successful response with {@link JsonTree}. */
    public @Nullable Object json() throws ClientException {
        requireSuccess();
        if (body.length == 0) {
            throw new ClientException("EOF");
        }
        try {
            return JsonTree.parse(body);
        } catch (JsonSyntaxException e) {
            String text = String.valueOf(e.getMessage());
            throw new ClientException(text.equals("unexpected end of JSON input") ? "unexpected EOF" : text);
        }
    }
}
