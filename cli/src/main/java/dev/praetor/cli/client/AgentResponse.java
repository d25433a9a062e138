package dev.praetor.cli.client;

import dev.praetor.base.http.OpenResponse;
import dev.praetor.base.http.ResponseHead;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.format.Fields;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A response from the agent.
 *
 * @param headers keyed by lowercase name
 */
public record AgentResponse(int status, Map<String, String> headers, byte[] body) {

    /** The size limit of a Java array. */
    private static final int MAX_BODY_BYTES = Integer.MAX_VALUE - 8;

    /**
     * Reads a response.
     *
     * @param sink if not null, receives the body of a successful response as it arrives, and the returned body is
     *     empty; flushed after each write
     */
    public static AgentResponse read(OpenResponse response, @Nullable OutputStream sink) throws IOException {
        ResponseHead head = response.head();
        if (sink != null && head.code() == 200) {
            response.copyBody(sink, Long.MAX_VALUE);
            return new AgentResponse(head.code(), head.headers(), new byte[0]);
        }
        return new AgentResponse(head.code(), head.headers(), response.body(MAX_BODY_BYTES));
    }

    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** Returns the code of the error that the agent responded with. */
    public ErrorCode errorCode() {
        return status == 200 ? ErrorCode.OTHER : ErrorCode.parse(text().strip());
    }

    /** Whether ACLs hid some results. An agent reports this only for requests with a token. */
    public boolean isFilteredByAcls() {
        return headers.containsKey("x-consul-results-filtered-by-acls");
    }

    /** Returns this response if its status is 200, and throws otherwise. */
    public AgentResponse requireSuccess() throws ClientException {
        if (status == 200) {
            return this;
        }
        throw new ClientException(this);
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

    /** Like {@link #json}, for an object. Any other value reads as empty. */
    public Map<String, @Nullable Object> object() throws ClientException {
        return Fields.object(json());
    }

    /** Like {@link #json}, for an array of objects. Any other value reads as empty. */
    public List<Map<String, @Nullable Object>> objects() throws ClientException {
        return Fields.objects(json());
    }

    /** Decodes the body of a successful response, ignoring unknown fields. */
    public <T> T decode(Codec<T> codec) throws ClientException {
        return JsonReader.decode(requireSuccess().body(), codec, JsonMode.LENIENT);
    }

    /** Returns whether a successful response to a conditional write reports that it was applied. */
    public boolean isTrue() throws ClientException {
        return requireSuccess().text().contains("true");
    }
}
