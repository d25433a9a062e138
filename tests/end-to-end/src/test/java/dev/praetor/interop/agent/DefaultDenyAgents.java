package dev.praetor.interop.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Starts agents that deny by default. */
public final class DefaultDenyAgents {

    /** The secret of the management token. */
    public static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";

    /** The query string that sends {@link #ROOT}. */
    public static final String AS_ROOT = "?token=" + ROOT;

    private DefaultDenyAgents() {}

    /** Starts an in-memory server that denies anonymous requests. */
    public static TestAgent server(Path directory) {
        return server(null, directory);
    }

    /** Like {@link #server(Path)}, with additional flags. */
    public static TestAgent server(Path directory, List<String> flags) {
        return server(null, directory, flags);
    }

    /** Starts such a server from the given Consul, or from Praetor if it is null. */
    public static TestAgent server(@Nullable RealConsul consul, Path directory) {
        return server(consul, directory, List.of());
    }

    private static TestAgent server(@Nullable RealConsul consul, Path directory, List<String> flags) {
        List<String> all = new ArrayList<>(List.of("-dev", "-node", "server"));
        all.addAll(flags);
        return start(consul, directory, "initial_management = \"" + ROOT + "\"", all);
    }

    /**
     * Starts a client agent that joins the server.
     *
     * @param consul a real Consul, or null for Praetor
     * @param data the data directory
     */
    public static TestAgent client(@Nullable RealConsul consul, Path directory, Path data, TestAgent server) {
        return client(consul, directory, data, server, List.of());
    }

    /** Starts such a client agent with additional flags. */
    public static TestAgent client(
            @Nullable RealConsul consul, Path directory, Path data, TestAgent server, List<String> flags) {
        List<String> all = new ArrayList<>(flags);
        all.addAll(List.of("-node", "client", "-data-dir", data.toString(), "-retry-join", server.lanAddress()));
        return start(consul, directory, "", all);
    }

    private static TestAgent start(@Nullable RealConsul consul, Path directory, String token, List<String> flags) {
        // The readiness check needs a default token, which is cleared afterwards.
        String rules = """
            acl { enabled = true default_policy = "deny" down_policy = "extend-cache"
                  token_ttl = "1s" policy_ttl = "1s" role_ttl = "1s"
                  tokens { %s agent = "%s" default = "%s" } }
            """.formatted(token, ROOT, ROOT);
        List<String> all = new ArrayList<>(flags);
        all.addAll(List.of("-log-level", "trace", "-hcl", rules));
        TestAgent agent = consul == null ? TestAgent.start(directory, all) : TestAgent.start(consul, directory, all);
        // Consul 1.10 starts in legacy ACL mode, which does not know this token.
        Awaitility.await("the management token works")
                .until(() -> agent.put("/v1/agent/token/default" + AS_ROOT, "{\"Token\": \"\"}")
                                .statusCode()
                        == 200);
        return agent;
    }

    /** Creates a token with the given secret and rules. */
    public static void createToken(TestAgent server, String secret, String rules) {
        String text = rules.strip().replace("\"", "\\\"").replace("\n", " ");
        assertPutSucceeds(server, "/v1/acl/policy", "{\"Name\": \"of-" + secret + "\", \"Rules\": \"" + text + "\"}");
        assertPutSucceeds(
                server,
                "/v1/acl/token",
                "{\"SecretID\": \"" + secret + "\", \"Policies\": [{\"Name\": \"of-" + secret + "\"}]}");
    }

    private static void assertPutSucceeds(TestAgent agent, String path, String body) {
        assertThat(agent.put(path + AS_ROOT, body).statusCode()).as(path).isEqualTo(200);
    }
}
