package dev.praetor.client.http;

import dev.praetor.client.RefusedException;
import dev.praetor.client.UncertainException;
import dev.praetor.client.UnreadableException;
import dev.praetor.client.json.JsonException;
import dev.praetor.client.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response from an agent.
 *
 * @param headers keyed by lowercase name
 */
public record AgentResponse(int status, Map<String, String> headers, byte[] body) {

    private static final int EXCERPT_LENGTH = 1_000;
    private static final String CHECK_ADDRESS =
            " Check that the client's address points to an agent and has no extra path.";

    /** Returns the value of a header, or an empty string if it is absent. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Returns the body as a string, without trailing whitespace. */
    public String text() {
        return new String(body, StandardCharsets.UTF_8).stripTrailing();
    }

    /** The start of the body, for messages. */
    String excerpt() {
        String text = text();
        return text.length() <= EXCERPT_LENGTH ? text : text.substring(0, EXCERPT_LENGTH) + "…";
    }

    /** The body as a tree of {@link JsonText}; null if it is not JSON. */
    public @Nullable Object json() {
        try {
            return JsonText.read(text());
        } catch (JsonException notJson) {
            return null;
        }
    }

    /**
     * The body of a successful read of a list.
     *
     * @throws UnreadableException if it is anything else, which must not pass for an empty list
     */
    public List<?> list() {
        if (status == 200 && json() instanceof List<?> list) {
            return list;
        }
        throw unreadable();
    }

    /** Whether it has the headers that an agent adds to a query's result. A proxy's own responses lack them. */
    public boolean hasQueryHeaders() {
        return headers.containsKey("x-consul-index") || headers.containsKey("x-consul-knownleader");
    }

    /** Whether an agent says that a key does not exist, as opposed to a 404 for a wrong path or from a proxy. */
    public boolean isMiss() {
        return status == 404 && hasQueryHeaders();
    }

    /**
     * This, if the request succeeded or read something that does not exist.
     *
     * @throws RefusedException with the agent's message otherwise
     */
    public AgentResponse orRefused(Request request) {
        if (status == 200 || request.isRead() && isMiss()) {
            return this;
        }
        throw refused(request);
    }

    /** Returns an exception that carries the agent's error message. */
    public RefusedException refused(Request request) {
        String advice = switch (status) {
            case 403 -> " Use an ACL token with the required permissions.";
            case 200, 404 -> CHECK_ADDRESS;
            default -> "";
        };
        return new RefusedException(request + " returned " + status + ": " + excerpt() + "." + advice);
    }

    /** For a response to a read that no agent would send. */
    public UnreadableException unreadable() {
        return new UnreadableException("Unexpected response (" + status + "): " + excerpt() + "." + CHECK_ADDRESS);
    }

    /** For a response to a write that neither confirms nor rejects it. */
    public UncertainException unconfirmed(Request request) {
        return new UncertainException(
                request + " was not confirmed; the response was " + status + ": " + excerpt() + "." + CHECK_ADDRESS);
    }

    /** Returns whether the status and body equal those of another response, ignoring the index. */
    public boolean saysTheSame(@Nullable AgentResponse other) {
        return other != null && status == other.status && Arrays.equals(body, other.body);
    }

    @Override
    public String toString() {
        return status + " with " + body.length + " bytes";
    }
}
