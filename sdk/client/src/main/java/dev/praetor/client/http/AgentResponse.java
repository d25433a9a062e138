package dev.praetor.client.http;

import dev.praetor.client.RefusedException;
import dev.praetor.client.UncertainException;
import dev.praetor.client.UnreadableException;
import dev.praetor.client.json.Fields;
import dev.praetor.client.json.JsonException;
import dev.praetor.client.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response from an agent.
 *
 * @param headers keyed by lowercase name
 */
public record AgentResponse(int status, Map<String, String> headers, byte[] body) {

    static final String EVENT_STREAM = "text/event-stream";

    /** Added by the client. An agent's own leader header is meaningless in an error response. */
    private static final String NO_LEADER = "x-praetor-client-no-leader";

    private static final int EXCERPT_LENGTH = 1_000;
    private static final String CHECK_ADDRESS =
            " Check that the client's address points to an agent and has no extra path.";

    /** Returns the value of a header, or an empty string if it is absent. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Returns the index of a query's result, or 0 if it has none, as the last known data does. */
    public long index() {
        try {
            return Long.parseUnsignedLong(header("x-consul-index"));
        } catch (NumberFormatException none) {
            return 0;
        }
    }

    /** Returns a candidate's ID, {@code none} for the stored keys, or an empty string if the reader cannot be a canary. */
    public String candidate() {
        return header("x-praetor-candidate");
    }

    /** Returns whether the keys include changes that are not stored. */
    public boolean isCandidate() {
        return !candidate().isEmpty() && !candidate().equals("none");
    }

    /** Returns the body as a string, without trailing whitespace. */
    public String text() {
        return new String(body, StandardCharsets.UTF_8).stripTrailing();
    }

    /** Returns a copy whose body does not contain a secret. */
    public AgentResponse redact(String secret) {
        return secret.isEmpty() || !text().contains(secret)
                ? this
                : new AgentResponse(
                        status, headers, text().replace(secret, "<hidden>").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the start of the body, without tokens, for messages. */
    public String excerpt() {
        String text = text().replaceAll("(\"(?:SecretID|Token)\"\\s*:\\s*\")[^\"]*", "$1<hidden>");
        return text.length() <= EXCERPT_LENGTH ? text : text.substring(0, EXCERPT_LENGTH) + "…";
    }

    /** Returns the body as a {@link JsonText} tree, or null if it is not JSON. */
    public @Nullable Object json() {
        try {
            return JsonText.read(text());
        } catch (JsonException notJson) {
            return null;
        }
    }

    /**
     * Returns the body of a successful read of a list.
     *
     * @throws UnreadableException if it is anything else, so that it is not mistaken for an empty list
     */
    public List<?> list() {
        if (status == 200 && json() instanceof List<?> list) {
            return list;
        }
        throw toUnreadableException();
    }

    /** Returns the objects in the body of a successful read of a list. */
    public List<Fields> objects() {
        return list().stream().map(Fields::of).toList();
    }

    /**
     * Returns the body of a successful response that contains an object.
     *
     * @throws UnreadableException if it is anything else; the message omits the body, which may contain a token
     */
    public Fields object() {
        if (status == 200 && json() instanceof Map<?, ?> fields) {
            return new Fields(fields);
        }
        throw new UnreadableException("Unexpected response (" + this + "): not a JSON object." + CHECK_ADDRESS);
    }

    /** Returns whether the body consisted of server-sent events, which went to the request's sink. */
    public boolean isEventStream() {
        return status == 200 && header("content-type").startsWith(EVENT_STREAM);
    }

    /** Returns whether the agent says that ACLs removed results. */
    public boolean isFiltered() {
        return header("x-consul-results-filtered-by-acls").equals("true");
    }

    /** Returns whether a read found no key or an empty list. */
    public boolean isEmpty() {
        return status == 404 || body.length < 8 && (text().equals("[]") || text().equals("{}"));
    }

    /** Classifies the message of an error response, or the first error of a transaction. */
    AgentError error() {
        return errors().get(0);
    }

    private List<AgentError> errors() {
        List<Fields> errors = status == 409 ? Fields.of(json()).objects("Errors") : List.of();
        return errors.isEmpty()
                ? List.of(AgentError.parse(excerpt()))
                : errors.stream()
                        .map(error -> AgentError.parse(error.text("What")))
                        .toList();
    }

    /** Returns whether a transaction failed only because of other writers. Denials and invalid writes get 409 too. */
    public boolean isConflict() {
        return status == 409 && errors().stream().allMatch(AgentError.CONFLICT::equals);
    }

    /** Returns whether a transaction failed because the token lacks a permission. */
    public boolean isDeniedTransaction() {
        return status == 409 && errors().contains(AgentError.PERMISSION_DENIED);
    }

    /** Returns whether a transaction failed because its session has ended. */
    public boolean isInvalidSession() {
        return status == 409 && error() == AgentError.INVALID_SESSION;
    }

    /** Returns whether the request was denied only because no server could resolve its token. */
    public boolean isAclOutage() {
        return status >= 400 && error() == AgentError.ACL_UNAVAILABLE || headers.containsKey(NO_LEADER);
    }

    /** Returns a copy that says that the agent has no leader. */
    AgentResponse withoutLeader() {
        Map<String, String> marked = new HashMap<>(headers);
        marked.put(NO_LEADER, "true");
        return new AgentResponse(status, marked, body);
    }

    /** Returns whether the token of the request has expired or was deleted. */
    public boolean isUnknownToken() {
        return status == 403 && error() == AgentError.ACL_NOT_FOUND;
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
     * Returns this response if the request succeeded or read something that does not exist.
     *
     * @throws RefusedException with the agent's message otherwise
     */
    public AgentResponse requireSuccess(Request request) {
        if (status == 200 || request.isRead() && isMiss()) {
            return this;
        }
        throw toRefusedException(request);
    }

    /**
     * Throws unless this is an agent's confirmation of a write: status 200 with no body, {@code true} or {@code {}}.
     */
    public void requireConfirmation(Request request) {
        if (!Set.of("", "true", "{}").contains(requireSuccess(request).text())) {
            throw toUncertainException(request);
        }
    }

    /** Returns whether an agent, as opposed to a proxy, says that the object of the request does not exist. */
    public boolean isNotFound() {
        return status == 404 && (isFromAgent() || hasQueryHeaders());
    }

    /** Agents add this header to every response of a known endpoint. */
    boolean isFromAgent() {
        return headers.containsKey("x-consul-default-acl-policy");
    }

    /** Returns an exception that carries the agent's error message. */
    public RefusedException toRefusedException(Request request) {
        String advice = switch (status) {
            case 403 -> " Use an ACL token with the required permissions.";
            case 200, 404 -> isNotFound() ? "" : CHECK_ADDRESS;
            default ->
                error() == AgentError.NO_PATH_TO_DATACENTER
                        ? " Check the datacenter name, and that the datacenters are joined."
                        : "";
        };
        return new RefusedException(request + " returned " + status + ": " + excerpt() + "." + advice);
    }

    /** Returns the exception for a read response that no agent would send. */
    public UnreadableException toUnreadableException() {
        return new UnreadableException("Unexpected response (" + status + "): " + excerpt() + "." + CHECK_ADDRESS);
    }

    /** Returns the exception for a response that neither confirms nor rejects a write. */
    public UncertainException toUncertainException(Request request) {
        return new UncertainException(
                request + " was not confirmed; the response was " + status + ": " + excerpt() + "." + CHECK_ADDRESS);
    }

    /** Returns whether another response has the same result, ignoring the index. */
    public boolean hasSameContent(@Nullable AgentResponse other) {
        return other != null
                && status == other.status
                && isFiltered() == other.isFiltered()
                && candidate().equals(other.candidate())
                && Arrays.equals(body, other.body);
    }

    @Override
    public String toString() {
        return status + " with " + body.length + " bytes";
    }
}
