package dev.praetor.cli.command.acl;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The agent's API as used by the ACL commands. A {@code failure} argument is the prefix of the error message.
 * Objects are JSON trees, read with {@link Fields}. Not thread-safe.
 */
public final class AclAgent {

    private static final int NOT_FOUND = 404;

    private final ConsulClient client;
    private final ScopedRequests requests;
    private final Terminal terminal;

    AclAgent(ConsulClient client, ScopedRequests requests, Terminal terminal) {
        this.client = client;
        this.requests = requests;
        this.terminal = terminal;
    }

    public Terminal terminal() {
        return terminal;
    }

    /** Reads an object that must exist. */
    public Map<String, @Nullable Object> read(Target target, String failure) throws AclFailure {
        return Fields.object(request("GET", target, null, failure));
    }

    /** Reads an object, and fails with the message {@code notFound} if it does not exist. */
    public Map<String, @Nullable Object> require(Target target, String failure, String notFound) throws AclFailure {
        try {
            AgentResponse response = client.get(requests.applyScope(target, terminal));
            if (response.status() == NOT_FOUND) {
                throw new AclFailure(notFound);
            }
            return response.object();
        } catch (ClientException e) {
            throw wrap(failure, e);
        }
    }

    public List<Map<String, @Nullable Object>> list(Target target, String failure) throws AclFailure {
        return Fields.objects(request("GET", target, null, failure));
    }

    /** Creates or updates an object and returns the stored version. */
    public Map<String, @Nullable Object> write(Target target, Map<String, ?> body, String failure) throws AclFailure {
        return Fields.object(request("PUT", target, body, failure));
    }

    /** Sends a {@code POST} request and returns the response object. */
    public Map<String, @Nullable Object> post(Target target, @Nullable Map<String, ?> body, String failure)
            throws AclFailure {
        return Fields.object(request("POST", target, body, failure));
    }

    private @Nullable Object request(String method, Target target, @Nullable Object body, String failure)
            throws AclFailure {
        try {
            byte[] bytes = method.equals("GET") ? new byte[0] : IndentedJson.compact(body);
            return client.send(method, requests.applyScope(target, terminal), bytes)
                    .json();
        } catch (ClientException e) {
            throw wrap(failure, e);
        }
    }

    /**
     * Deletes an object and prints a confirmation.
     *
     * @param noun its kind, capitalized
     */
    public void delete(Target target, String noun, String id) throws AclFailure {
        try {
            client.delete(requests.applyScope(target, terminal)).requireSuccess();
        } catch (ClientException e) {
            throw wrap("Error deleting " + noun.toLowerCase(Locale.ROOT) + " \"" + id + "\"", e);
        }
        terminal.out().println(noun + " \"" + id + "\" deleted successfully");
    }

    private static AclFailure wrap(String failure, ClientException reason) {
        return new AclFailure(failure + ": " + reason.getMessage());
    }
}
