package dev.praetor.interop.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonText;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A default-deny server. It has no default token, so requests without a token are anonymous. Owned by the test thread.
 */
final class AclAgent implements AutoCloseable {

    /** The secret of the management token. */
    static final String MANAGEMENT = "aaaaaaaa-0000-4000-8000-000000000001";

    private static final String ANONYMOUS = "00000000-0000-0000-0000-000000000002";
    private static final Pattern ID = Pattern.compile("\"ID\": ?\"([^\"]*)\"");
    private static final String SETTINGS = """
        disable_update_check = true
        performance { leave_drain_time = "1ms" }
        acl {
          enabled = true
          default_policy = "deny"
          tokens { master = "%1$s" default = "%1$s" agent = "%1$s" }
        }
        """.formatted(MANAGEMENT);

    private final TestAgent agent;
    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, Token> tokens = new HashMap<>();
    private final Map<String, String> queries = new HashMap<>();

    /** A token's accessor ID, secret ID and policy name. */
    record Token(String accessor, String secret, String policy) {}

    /** A response. The body is empty for an endless stream. */
    record Response(int status, boolean filtered, String body) {}

    private AclAgent(TestAgent agent) {
        this.agent = agent;
        clearDefaultToken();
    }

    /** Clears the default token, which the agent has at startup for the readiness check and again after a reload. */
    void clearDefaultToken() {
        setToken("default", "");
    }

    /** Sets an agent token, or clears it if the secret is empty. */
    void setToken(String kind, String secret) {
        put("/v1/agent/token/" + kind, "{\"Token\": \"" + secret + "\"}");
    }

    /** Sets the rules of the anonymous token. */
    void grantAnonymous(String rules) {
        put(
                "/v1/acl/token/" + ANONYMOUS,
                "{\"Policies\": [{\"Name\": \"" + token(rules).policy() + "\"}]}");
    }

    /** Starts the given Consul, or Praetor if it is null. */
    static AclAgent start(Path directory, @Nullable RealConsul consul, List<String> flags) {
        List<String> all = new ArrayList<>(List.of("-dev", "-log-level", "warn", "-hcl", SETTINGS));
        all.addAll(flags);
        return new AclAgent(consul == null ? TestAgent.start(directory, all) : TestAgent.start(consul, directory, all));
    }

    String lanAddress() {
        return agent.lanAddress();
    }

    /** Sends a PUT with the management token, asserts success and returns the body. */
    String put(String path, String body) {
        Response response = send("PUT", path, body, MANAGEMENT, true);
        assertThat(response.status()).as("%s: %s", path, response.body()).isEqualTo(200);
        return response.body();
    }

    /** Like {@link #put}, but returns the ID in the response. */
    String create(String path, String body) {
        String response = put(path, body);
        Matcher id = ID.matcher(response);
        assertThat(id.find()).as(response).isTrue();
        return id.group(1);
    }

    /**
     * Recreates a prepared query for the service "web" and returns its ID.
     *
     * @param token the token stored in the query, or empty
     */
    String query(String name, String token) {
        String before = queries.get(name);
        if (before != null) {
            // It may have been deleted since.
            send("DELETE", "/v1/query/" + before, "", MANAGEMENT, true);
        }
        Response response = send(
                "POST",
                "/v1/query",
                "{\"Name\": \"" + name + "\", \"Token\": \"" + token + "\", \"Service\": {\"Service\": \"web\"}}",
                MANAGEMENT,
                true);
        Matcher id = ID.matcher(response.body());
        assertThat(id.find()).as(response.body()).isTrue();
        queries.put(name, id.group(1));
        return id.group(1);
    }

    /** Recreates the only intention between two services and returns its ID. */
    String intention(String source, String destination) {
        send("DELETE", "/v1/config/service-intentions/" + destination, "", MANAGEMENT, true);
        Response response = send(
                "POST",
                "/v1/connect/intentions",
                "{\"SourceName\": \"" + source + "\", \"DestinationName\": \"" + destination
                        + "\", \"Action\": \"allow\"}",
                MANAGEMENT,
                true);
        Matcher id = ID.matcher(response.body());
        assertThat(id.find()).as(response.body()).isTrue();
        return id.group(1);
    }

    /** Returns a token with one policy, creating it on first use. */
    Token token(String rules) {
        return tokens.computeIfAbsent(rules, this::newToken);
    }

    private Token newToken(String rules) {
        int number = tokens.size();
        Token token = new Token(
                new UUID(0xbbbbbbbb_0000_4000L, 0x8000_000000000000L + number).toString(),
                new UUID(0xcccccccc_0000_4000L, 0x8000_000000000000L + number).toString(),
                "policy-" + number);
        StringBuilder text = new StringBuilder();
        JsonText.quote(text, rules);
        put("/v1/acl/policy", "{\"Name\": \"" + token.policy() + "\", \"Rules\": " + text + "}");
        put(
                "/v1/acl/token",
                "{\"AccessorID\": \"%s\", \"SecretID\": \"%s\", \"Policies\": [{\"Name\": \"%s\"}]}"
                        .formatted(token.accessor(), token.secret(), token.policy()));
        return token;
    }

    /**
     * Sends a request.
     *
     * @param secret the token, or empty for an anonymous request
     * @param finite false if a successful response is an endless stream
     */
    Response send(String method, String path, String body, String secret, boolean finite) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(agent.url() + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!secret.isEmpty()) {
            request.header("X-Consul-Token", secret);
        }
        try {
            HttpResponse<InputStream> response =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream content = response.body()) {
                boolean readBody = finite || response.statusCode() != 200;
                return new Response(
                        response.statusCode(),
                        response.headers()
                                .firstValue("X-Consul-Results-Filtered-By-ACLs")
                                .isPresent(),
                        readBody ? new String(content.readAllBytes(), StandardCharsets.UTF_8) : "");
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(method + " " + path, failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    @Override
    public void close() {
        client.close();
        agent.close();
    }
}
