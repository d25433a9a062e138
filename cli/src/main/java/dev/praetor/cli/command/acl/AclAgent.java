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
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The agent's API as used by the ACL commands. Each method takes a {@code failure} prefix for its error message.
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

    /** Reads an object, or returns null if it does not exist. */
    public @Nullable Map<String, @Nullable Object> find(Target target, String failure) throws AclFailure {
        try {
            AgentResponse response = client.get(requests.applyScope(target, terminal));
            return response.status() == NOT_FOUND ? null : Fields.object(response.json());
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

    /** Sends a request and ignores the response body. */
    public void command(String method, Target target, byte[] body, String failure) throws AclFailure {
        try {
            client.send(method, requests.applyScope(target, terminal), body).requireSuccess();
        } catch (ClientException e) {
            throw wrap(failure, e);
        }
    }

    public void delete(Target target, String failure) throws AclFailure {
        command("DELETE", target, new byte[0], failure);
    }

    private static AclFailure wrap(String failure, ClientException reason) {
        return new AclFailure(failure + ": " + reason.getMessage());
    }
}
