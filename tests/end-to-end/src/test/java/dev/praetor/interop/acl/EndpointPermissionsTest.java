package dev.praetor.interop.acl;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.interop.acl.AclAgent.Response;
import dev.praetor.interop.acl.AclAgent.Token;
import dev.praetor.interop.acl.PermissionRow.Grant;
import dev.praetor.interop.agent.RealConsul;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests every endpoint with every access level, as listed in {@code endpoint-rights.txt}. If {@code CONSUL_BINARY} is
 * set, Consul is tested against the same table.
 */
@Tag("slow")
class EndpointPermissionsTest {

    /** Endpoints whose responses never end. */
    private static final Set<String> STREAMS = Set.of("GET /v1/agent/monitor", "GET /v1/agent/metrics/stream");

    /** Requests that leave nothing to restore. */
    private static final Pattern NEEDS_NO_RESET = Pattern.compile("GET |[A-Z]+ /v1/(acl|coordinate|event|operator)/");

    /** The prefix of Praetor-only endpoints. */
    private static final String PRAETOR_PREFIX = " /v1/praetor/";

    /** Consul serves a cached leaf to any token, and validates a peering token before it checks permissions. */
    private static final Set<String> STRICTER_THAN_CONSUL =
            Set.of("GET /v1/agent/connect/ca/leaf/", "POST /v1/peering/establish");

    /** Consul 1.21 responds to these with 404. */
    private static final Pattern NEWER_THAN_CONSUL = Pattern.compile(" /v1/(operator/feature|imported-services)");

    private static final String LEAVE = "PUT /v1/agent/leave";
    private static final String RESTART = "PUT /v1/praetor/restart";
    private static final Set<String> FILTERED_OUTCOMES = Set.of("hidden", "silent");
    private static final Pattern OPERATION_ERROR =
            Pattern.compile("\"What\": ?\"(Permission denied(?:[^\"\\\\]|\\\\.)*)\"");

    @TempDir
    private Path directory;

    private final Map<String, String> variables = new HashMap<>();
    private HttpServer metrics;
    private AclAgent agent;
    private boolean changed;

    /** Starts an empty backend for the agent's metrics proxy. */
    @BeforeEach
    void startMetrics() throws IOException {
        metrics = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        metrics.start();
    }

    @AfterEach
    void close() {
        metrics.stop(0);
        if (agent != null) {
            agent.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> enforcesEachAccessLevel() {
        return rows(null);
    }

    @Tag("consul")
    @TestFactory
    Stream<DynamicTest> accessLevelsMatchConsul() {
        return rows(RealConsul.require());
    }

    private Stream<DynamicTest> rows(@Nullable RealConsul consul) {
        startAgent(consul);
        return PermissionRow.of("endpoint-rights.txt").stream()
                .filter(row -> consul == null || !row.subject().contains(PRAETOR_PREFIX))
                .filter(row -> consul == null || !STRICTER_THAN_CONSUL.contains(row.subject()))
                .filter(row -> consul == null
                        || !NEWER_THAN_CONSUL.matcher(row.subject()).find())
                .map(row -> row.test(consul, this::check));
    }

    private void startAgent(@Nullable RealConsul consul) {
        agent = AclAgent.start(
                directory,
                consul,
                List.of(
                        "-hcl",
                        "ui_config { enabled = true metrics_proxy { base_url = \"http://127.0.0.1:"
                                + metrics.getAddress().getPort() + "\" } }"));
        variables.put("lan", agent.lanAddress());
        variables.put(
                "accessor",
                agent.token("acl = \"deny\" # to be read, changed and deleted").accessor());
        agent.put("/v1/catalog/register", "{\"Node\": \"n2\", \"Address\": \"10.0.0.2\"}");
        agent.put(
                "/v1/coordinate/update",
                "{\"Node\": \"n2\", \"Coord\": {\"Vec\": [0,0,0,0,0,0,0,0], \"Error\": 1.5, \"Height\": 0.00001}}");
        agent.put("/v1/event/fire/deploy", "");
        resetData();
    }

    /** Restores the data that earlier rows may have changed. */
    private void resetData() {
        agent.clearDefaultToken();
        agent.put("/v1/catalog/deregister", "{\"Node\": \"n1\"}");
        agent.put("/v1/catalog/deregister", "{\"Node\": \"n3\"}");
        agent.put("/v1/kv/k/1", "");
        agent.put(
                "/v1/catalog/register",
                "{\"Node\": \"n1\", \"Address\": \"10.0.0.1\", \"Service\": {\"Service\": \"web\", \"Port\": 80,"
                        + " \"Connect\": {\"Native\": true}}, \"Checks\": [{\"CheckID\": \"c1\", \"Name\": \"c1\","
                        + " \"Status\": \"passing\"},{\"CheckID\": \"c2\", \"Name\": \"c2\", \"Status\": \"warning\","
                        + " \"ServiceID\": \"web\"}]}");
        agent.put(
                "/v1/agent/service/register?replace-existing-checks",
                "{\"Name\": \"app\", \"Check\": {\"TTL\": \"1h\"}}");
        agent.put("/v1/agent/service/register", """
            {"Kind": "connect-proxy", "ID": "proxy", "Name": "app", "Port": 1, "Proxy": {"DestinationServiceName": "app"}}
            """);
        agent.put("/v1/agent/service/register", "{\"Name\": \"api\"}");
        agent.put("/v1/agent/service/deregister/api", "");
        agent.put("/v1/agent/check/register", "{\"Name\": \"own\", \"TTL\": \"1h\"}");
        variables.put("session", agent.create("/v1/session/create", "{\"Node\": \"n1\", \"NodeChecks\": []}"));
        agent.put("/v1/config", "{\"Kind\": \"service-defaults\", \"Name\": \"web\"}");
        agent.put("/v1/connect/intentions/exact?source=app&destination=db", "{\"Action\": \"allow\"}");
        variables.put("intention", agent.intention("app", "old"));
        variables.put("query", agent.query("find", ""));
        agent.query("kept", AclAgent.MANAGEMENT);
        changed = false;
    }

    private void check(PermissionRow row) {
        if (changed) {
            resetData();
        }
        if (row.subject().equals("GET /v1/praetor/config-reports")) {
            agent.put("/v1/praetor/config-reports", """
                {"Node": "n1", "ServiceID": "web", "Prefix": "k/", "Index": 1, "Status": "applied"}
                """);
        }
        if (row.isOpen()) {
            Response fullResponse = call(row, AclAgent.MANAGEMENT);
            assertThat(call(row, agent.token("").secret()).status())
                    .as(fullResponse.body())
                    .isEqualTo(fullResponse.status());
            return;
        }
        if (FILTERED_OUTCOMES.contains(row.deniedOutcome())) {
            Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .until(() -> outcome(row, AclAgent.MANAGEMENT).isEmpty());
        }
        if (FILTERED_OUTCOMES.contains(row.deniedOutcome())
                || row.extraRules().isEmpty() && !row.deniedOutcome().equals("masked")) {
            assertThat(outcome(row, ""))
                    .as("without a token")
                    .isIn(expectedForAnonymous(row), errorWithoutAccessor(row));
        }
        for (Grant grant : row.grants()) {
            if (changed) {
                resetData();
            }
            Token token = agent.token(grant.rules() + " " + row.extraRules());
            assertThat(outcome(row, token.secret()))
                    .as(grant.rules())
                    .isIn(grant.allows() ? List.of("") : List.of(expected(row, token), errorWithoutAccessor(row)));
            changed = grant.allows() && !NEEDS_NO_RESET.matcher(row.subject()).lookingAt();
            if (changed && row.subject().equals(RESTART)) {
                agent.close();
                startAgent(null);
                return;
            }
            if (changed && row.subject().equals(LEAVE)) {
                return;
            }
        }
    }

    private static String expected(PermissionRow row, Token token) {
        return row.deniedOutcome().equals("refused")
                ? "Permission denied: token with AccessorID '" + token.accessor() + "' lacks permission "
                        + missingPermission(row)
                : row.deniedOutcome();
    }

    /** Responses to anonymous requests are not flagged as filtered. */
    private static String expectedForAnonymous(PermissionRow row) {
        return switch (row.deniedOutcome()) {
            case "refused" ->
                "Permission denied: anonymous token lacks permission " + missingPermission(row)
                        + ". The anonymous token is used implicitly when a request does not specify a token.";
            case "hidden" -> "silent";
            default -> row.deniedOutcome();
        };
    }

    /** The error that Consul's catalog-overview returns for every token. */
    private static String errorWithoutAccessor(PermissionRow row) {
        return "Permission denied: token with AccessorID '' lacks permission " + missingPermission(row);
    }

    private static String missingPermission(PermissionRow row) {
        return "'" + row.resource() + ":" + row.access() + "'"
                + (row.deniedName().isEmpty() ? "" : " on \"" + row.deniedName() + "\"");
    }

    /** Returns an empty string if the request fully succeeds, and otherwise the error or the kind of filtering. */
    private String outcome(PermissionRow row, String secret) {
        Response response =
                row.subject().contains("/v1/praetor/candidate") ? callWithCandidate(row, secret) : call(row, secret);
        if (row.deniedOutcome().equals("stored")
                && response.status() == 403
                && response.body().contains("lacks permission '" + row.resource() + ":" + row.access() + "'")) {
            return "stored";
        }
        Matcher error = OPERATION_ERROR.matcher(response.body());
        if (error.find()) {
            return error.group(1).replace("\\\"", "\"");
        }
        if (response.status() == 403 && !response.body().contains("ACL not found")) {
            return switch (response.body()) {
                case "" -> "empty";
                case "Permission denied" -> "bare";
                default -> response.body();
            };
        }
        if (row.deniedOutcome().equals("masked") && response.body().contains("\\u003chidden\\u003e")) {
            return "masked";
        }
        boolean visible = !FILTERED_OUTCOMES.contains(row.deniedOutcome())
                || response.body().contains("\"" + row.deniedName() + "\"");
        if (visible && row.subject().contains("/v1/praetor/search")) {
            // A search is flagged as filtered whenever the rules could hide something.
            return "";
        }
        if (response.filtered()) {
            return visible ? "shown, but something else is hidden: " + response.body() : "hidden";
        }
        return visible ? "" : "silent";
    }

    private Response callWithCandidate(PermissionRow row, String secret) {
        String id = UUID.randomUUID().toString();
        variables.put("candidate", id);
        agent.put("/v1/praetor/config-reports", """
            {"Node": "n1", "ServiceID": "web", "Prefix": "k/", "Index": 1, "Status": "applied", "Candidate": "none"}
            """);
        agent.put("/v1/praetor/candidates?prefix=k/&id=" + id, """
            {"Set": [{"Key": "k/tried"}], "Canaries": [{"Node": "n1", "ServiceID": "web"}]}
            """);
        Response response = call(row, secret);
        // This also ends the candidate.
        agent.send("DELETE", "/v1/kv/k/tried", "", AclAgent.MANAGEMENT, true);
        return response;
    }

    private Response call(PermissionRow row, String secret) {
        String[] endpoint = row.subject().split(" ", 2);
        String request = row.request();
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            request = request.replace("${" + variable.getKey() + "}", variable.getValue());
        }
        boolean named = endpoint[1].endsWith("/") || request.startsWith("?");
        String[] parts = (named ? request : " " + request).split(" ", 2);
        return agent.send(
                endpoint[0],
                endpoint[1] + parts[0],
                parts.length == 1 ? "" : parts[1],
                secret,
                !STREAMS.contains(row.subject()));
    }
}
