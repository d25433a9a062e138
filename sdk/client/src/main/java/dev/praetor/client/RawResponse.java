package dev.praetor.client;

import dev.praetor.client.json.JsonAdapters;
import dev.praetor.client.json.JsonException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The response to {@link PraetorClient#request}.
 *
 * {@snippet lang = java :
 * record Server(String node, boolean leader) {}
 * record Raft(List<Server> servers) {}
 * Raft raft = client.request("GET", "/v1/operator/raft/configuration").json(Raft.class);
 * }
 *
 * @param status the HTTP status code
 * @param headers the headers, by lowercase name
 * @param body the body
 */
public record RawResponse(int status, Map<String, String> headers, byte[] body) {
    /** Creates a response with an immutable copy of the headers. */
    public RawResponse {
        headers = Map.copyOf(headers);
    }

    /**
     * Returns the body as a string.
     *
     * @return the body, decoded as UTF-8
     */
    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /**
     * Decodes the body of a successful response as {@link Key#json} does. The field {@code ServiceID} sets the
     * component {@code serviceId}.
     *
     * @param <T> the result type
     * @param type a record class, {@code Map}, {@code List} or a scalar type
     * @return the decoded body
     * @throws RefusedException if the status is not 2xx
     * @throws UnreadableException if the body does not match the type
     */
    public <T> T json(Class<T> type) {
        if (status / 100 != 2) {
            throw new RefusedException("The request returned " + status + ". Call text() for the agent's message.");
        }
        try {
            return JsonAdapters.read(JsonAdapters.of(type), text());
        } catch (JsonException mismatch) {
            // The value that does not match may contain a token.
            String reason = String.valueOf(mismatch.getMessage()).replaceFirst("(?s), got .*", "");
            throw new UnreadableException("The response does not match " + type.getSimpleName() + ": " + reason + ".");
        }
    }

    /** Returns the status and length. Omits the body, which may contain a token. */
    @Override
    public String toString() {
        return status + " with " + body.length + " bytes";
    }
}
