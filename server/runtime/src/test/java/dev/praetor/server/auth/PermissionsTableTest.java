package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.connect.LeafRequest;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.history.IndexedHistory;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.peering.PeeringWrite;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.search.IndexedSearchResult;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.CandidateMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.ConfigReportMethods;
import dev.praetor.protocol.CoordinateMethods;
import dev.praetor.protocol.FederationMethods;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.IntentionMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.PermissionRule;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.ReplicaMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.SidecarMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.state.command.Command;
import dev.praetor.state.peering.PeeringStateModule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests every RPC method at every access level of its rules, as listed in {@code permissions.txt}, and checks that the
 * permissions that each method declares are exactly the ones that its rows show.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PermissionsTableTest {

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final Map<String, Integer> LEVELS = Map.of("deny", 0, "read", 1, "list", 2, "write", 3);

    private final TestServer defaultServer = startServer(false);
    private final TestServer keyListServer = startServer(true);

    /** The server of the current row. */
    private TestServer server = defaultServer;

    private final Map<String, String> variables = new TreeMap<>();
    private int tokens;

    /** A line of the table. */
    private record Row(String method, String request, String rule, String access, String ifDenied, String otherRules) {

        static Row of(String line) {
            String[] cells = line.split(" \\| ", -1);
            return cells.length == 3
                    ? new Row(cells[0], cells[1], cells[2], "", "", "")
                    : new Row(cells[0], cells[1], cells[2], cells[3], cells[4], cells.length > 5 ? cells[5] : "");
        }

        boolean open() {
            return rule.equals("open");
        }

        String resource() {
            int space = rule.indexOf(' ');
            return (space < 0 ? rule : rule.substring(0, space)).replace("_prefix", "");
        }

        /** Returns the permission in the format of {@link #describe}. */
        String permission() {
            boolean filtered = List.of("hidden", "nothing", "redacted").contains(ifDenied);
            return resource() + ":" + access + (filtered ? " filters" : " rejects");
        }

        String name() {
            int space = rule.indexOf(' ');
            return space < 0 ? "" : rule.substring(space + 1);
        }
    }

    private static List<Row> rows() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(PermissionsTableTest.class.getResourceAsStream("permissions.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Row::of)
                    .toList();
        }
    }

    private static TestServer startServer(boolean keyList) {
        return new TestServer(new AclSettings(
                true, false, "extend-cache", keyList, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1)));
    }

    /** Returns a signing request, escaped for a JSON string. */
    private static String csr(SpiffeId id) {
        return LeafRequest.generate(id, List.of(), List.of()).csrPem().replace("\n", "\\n");
    }

    @BeforeAll
    void generateSigningRequests() {
        variables.put("service-csr", csr(new SpiffeId.Service("test.consul", "dc1", "web")));
        variables.put("agent-csr", csr(new SpiffeId.Agent("test.consul", "dc1", "n1")));
        variables.put("gateway-csr", csr(new SpiffeId.MeshGateway("test.consul", "dc1")));
        variables.put("server-csr", csr(new SpiffeId.Server("test.consul", "dc1")));
    }

    @AfterAll
    void close() {
        defaultServer.close();
        keyListServer.close();
    }

    @Test
    void everyMethodDeclaresThePermissionsInItsRows() throws IOException {
        Map<String, List<Row>> rows = rows().stream().collect(Collectors.groupingBy(Row::method));
        assertThat(rows.keySet())
                .hasSameElementsAs(AllMethods.list().stream().map(Method::name).toList());
        SoftAssertions.assertSoftly(softly ->
                rows.forEach((name, methodRows) -> softly.assertThat(method(name).permissions().rules().stream()
                                .map(PermissionsTableTest::describe)
                                .sorted()
                                .toList())
                        .as(name)
                        .isEqualTo(methodRows.stream()
                                .filter(row -> !row.open())
                                .map(Row::permission)
                                .distinct()
                                .sorted()
                                .toList())));
    }

    private static String describe(PermissionRule<?> rule) {
        return rule.resource().text() + ":" + rule.access().text()
                + (rule instanceof PermissionRule.Filtered ? " filters" : " rejects");
    }

    private static Method<?, ?> method(String name) {
        return Objects.requireNonNull(AllMethods.find(name), name);
    }

    @TestFactory
    Stream<DynamicTest> openMethodsNeedNoPermissions() throws IOException {
        return rows().stream()
                .filter(Row::open)
                .map(row -> DynamicTest.dynamicTest(row.method(), () -> {
                    server = defaultServer;
                    assertThat(outcome(row, token("")))
                            .doesNotContain("lacks permission")
                            .isNotEqualTo("hidden");
                }));
    }

    @TestFactory
    Stream<DynamicTest> enforcesEachAccessLevel() throws IOException {
        return rows().stream()
                .filter(row -> !row.open())
                .map(row -> DynamicTest.dynamicTest(
                        row.method() + " by " + row.rule() + ":" + row.access(), () -> check(row)));
    }

    private void check(Row row) {
        server = row.access().equals("list") ? keyListServer : defaultServer;
        List<String> levels = new ArrayList<>(List.of("read", "write"));
        // Below read access, the request fails or is filtered, which other rows cover.
        if (!row.ifDenied().equals("redacted")) {
            levels.addAll(List.of("", "deny"));
        }
        if (row.resource().equals("key")) {
            levels.add("list");
        }
        for (String level : levels) {
            boolean allowed = !level.isEmpty()
                    && Objects.requireNonNull(LEVELS.get(level)) >= Objects.requireNonNull(LEVELS.get(row.access()));
            for (String rules : rules(row, level)) {
                prepare();
                prepareAgentless(row);
                prepareConfigReport(row);
                prepareCandidate(row);
                prepareMesh(row);
                prepareHistory(row);
                preparePeering(row);
                ACLToken token = token(rules + "\n" + row.otherRules());
                assertThat(outcome(row, token))
                        .as("%s with: %s", row, rules)
                        .isEqualTo(allowed ? "" : expected(row, level, token));
            }
        }
    }

    private void prepareAgentless(Row row) {
        asRoot(CatalogMethods.DEREGISTER, "{\"Node\": \"agentless\"}");
        if (row.method().startsWith("Agentless.")) {
            server.node.agentless().configure(TestServer.agentApi(10));
            asRoot(AgentlessMethods.REGISTER, """
                {"Service": {"Service": "web"}, "Checks": [{"Check": {"CheckID": "c"}, "Definition": "{\\"TTL\\":\\"1h\\"}"}]}
                """);
        }
    }

    private void prepareConfigReport(Row row) {
        if (row.method().equals(ConfigReportMethods.LIST.name())) {
            asRoot(ConfigReportMethods.APPLY, """
                {"Report": {"Node": "n1", "ServiceID": "web", "Prefix": "k/", "Index": 1, "Status": "applied"}}
                """);
        }
    }

    private void prepareCandidate(Row row) {
        asRoot(KvMethods.APPLY, "{\"Op\": \"delete\", \"DirEnt\": {\"Key\": \"k/tried\"}}");
        if (row.method().startsWith("Candidate.")) {
            variables.put("candidate", new UUID(0, tokens).toString());
            asRoot(ConfigReportMethods.APPLY, """
                {"Report": {"Node": "n1", "ServiceID": "web", "Prefix": "k/", "Index": 1, "Status": "applied", "Candidate": "none"}}
                """);
            asRoot(CandidateMethods.START, """
                {"ID": "${candidate}", "Prefix": "k/", "Changes": {"Set": [{"Key": "k/tried"}]},
                 "Canaries": [{"Node": "n1", "ServiceID": "web"}]}
                """);
        }
    }

    /** Adds the proxy or destination that a row needs. Other rows would see them as hidden results. */
    private void prepareMesh(Row row) {
        asRoot(ConfigMethods.DELETE, "{\"Entry\": {\"Kind\": \"service-defaults\", \"Name\": \"db\"}}");
        asRoot(ConfigMethods.DELETE, "{\"Entry\": {\"Kind\": \"terminating-gateway\", \"Name\": \"gate\"}}");
        if (row.method().contains("Gateway") && !row.method().startsWith("FederationState")) {
            asRoot(ConfigMethods.APPLY, """
                {"Entry": {"Kind": "terminating-gateway", "Name": "gate", "Services": [{"Name": "web"}, {"Name": "db"}]}}\
                """);
            asRoot(CatalogMethods.REGISTER, """
                {"Node": "n1", "Address": "10.0.0.1",
                 "Service": {"Kind": "terminating-gateway", "Service": "gate", "Port": 1}}\
                """);
        } else if (row.method().equals(SidecarMethods.INTENTION_UPSTREAMS_DESTINATION.name())) {
            asRoot(ConfigMethods.APPLY, """
                {"Entry": {"Kind": "service-defaults", "Name": "db",
                 "Destination": {"Addresses": ["192.0.2.1"], "Port": 443}}}\
                """);
        } else if (row.method().equals(SidecarMethods.SERVICE_TOPOLOGY.name())) {
            asRoot(CatalogMethods.REGISTER, """
                {"Node": "n1", "Address": "10.0.0.1", "Service": {"Kind": "connect-proxy", "Service": "proxy",
                 "Port": 1, "Proxy": {"DestinationServiceName": "caller",
                 "Upstreams": [{"DestinationName": "web", "LocalBindPort": 2}]}}}\
                """);
        }
    }

    /** Exports a mesh service to a peer, for the rows that list exports. */
    private void preparePeering(Row row) {
        asRoot(ConfigMethods.DELETE, "{\"Entry\": {\"Kind\": \"exported-services\", \"Name\": \"default\"}}");
        asRoot(ConfigMethods.DELETE, "{\"Entry\": {\"Kind\": \"service-resolver\", \"Name\": \"web\"}}");
        if (row.method().startsWith("Internal.Exported")) {
            server.node
                    .consensus()
                    .apply(
                            new Command(
                                    PeeringStateModule.WRITE,
                                    new PeeringWrite(
                                            PeeringWrite.GENERATE,
                                            new PeeringBuilder()
                                                    .id("1")
                                                    .name("p")
                                                    .build(),
                                            "s")),
                            Consensus.ANY_TERM);
            server.advance(Duration.ofSeconds(1));
            asRoot(ConfigMethods.APPLY, "{\"Entry\": {\"Kind\": \"service-resolver\", \"Name\": \"web\"}}");
            asRoot(ConfigMethods.APPLY, """
                {"Entry": {"Kind": "exported-services", "Name": "default",
                 "Services": [{"Name": "web", "Consumers": [{"Peer": "p"}]}]}}\
                """);
        }
    }

    /** Makes the changes that a history row lists, unless {@link #prepare} does. */
    private void prepareHistory(Row row) {
        if (row.method().equals(HistoryMethods.LIST.name()) && row.resource().equals("operator")) {
            TestRestores.restoreCurrentState(server);
        }
    }

    /** Returns an exact rule and a prefix rule for the name. */
    private static List<String> rules(Row row, String level) {
        if (level.isEmpty()) {
            return List.of("");
        }
        if (row.name().isEmpty()) {
            return List.of(row.resource() + " = \"" + level + "\"");
        }
        // Intention access is a field of service rules.
        boolean isIntention = row.resource().equals("intention");
        String kind = isIntention ? "service" : row.resource();
        String body = isIntention
                ? " { policy = \"deny\" intentions = \"" + level + "\" }"
                : " { policy = \"" + level + "\" }";
        String prefixRule = kind + "_prefix \"" + row.name().charAt(0) + "\"" + body;
        return row.rule().contains("_prefix")
                ? List.of(prefixRule)
                : List.of(kind + " \"" + row.name() + "\"" + body, prefixRule);
    }

    private static String expected(Row row, String level, ACLToken token) {
        String target = row.name().isEmpty() ? "" : " on \"" + row.name() + "\"";
        if (row.ifDenied().equals("stored") && !List.of("read", "list").contains(level)) {
            target = " on the existing " + row.resource() + " that the request refers to";
        }
        if (row.ifDenied().equals("code")) {
            target = ", which is required because \"envoy_tracing_json\" can run code in Envoy";
        }
        return switch (row.ifDenied()) {
            case "hidden", "nothing", "redacted" -> row.ifDenied();
            case "bare" -> "Permission denied";
            default ->
                "Permission denied: token with AccessorID '" + token.accessorId() + "' lacks permission '"
                        + row.resource()
                        + ":" + row.access() + "'"
                        + target;
        };
    }

    /** Returns an empty string if the call fully succeeds; otherwise the error, or a marker for filtered results. */
    private String outcome(Row row, ACLToken token) {
        return outcome(method(row.method()), row, token);
    }

    private <Q, R> String outcome(Method<Q, R> method, Row row, ACLToken token) {
        TestServer.Call<R> call = server.start(method, read(method, row.request(), token.secretId()));
        if (method.equals(ReplicaMethods.COMPARE)) {
            // Hashing is paced by timers.
            server.advance(Duration.ofSeconds(1));
        }
        if (call.failed()) {
            return call.error().contains("Permission denied") ? call.error() : "";
        }
        String reply = new String(JsonWriter.encode(call.value(), method.replyCodec()), StandardCharsets.UTF_8);
        int rejection = reply.indexOf("Permission denied");
        if (rejection >= 0) {
            return reply.substring(rejection, reply.indexOf("\"}", rejection)).replace("\\\"", "\"");
        }
        if (row.ifDenied().equals("redacted")) {
            return reply.contains("\\u003chidden\\u003e") ? "redacted" : "";
        }
        if (call.value() instanceof IndexedHistory history) {
            // History never reveals that it hid something.
            return Objects.requireNonNull(history.records()).isEmpty() ? "hidden" : "";
        }
        if (call.value() instanceof IndexedSearchResult search) {
            // Whether a search is flagged as filtered depends on the rules alone.
            return search.answer().matches().isEmpty() ? "hidden" : "";
        }
        if (reply.contains("\"ServiceNodes\":[]") && reply.contains("\"KnownLeader\":false")) {
            return "nothing";
        }
        boolean empty = row.ifDenied().equals("hidden") && reply.contains("\"Results\":[]");
        return reply.contains("\"ResultsFilteredByACLs\":true") || empty ? "hidden" : "";
    }

    private <Q> Q read(Method<Q, ?> method, String request, String secret) {
        String json = request;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            json = json.replace("${" + variable.getKey() + "}", variable.getValue());
        }
        if (json.startsWith("{")) {
            String separator = json.equals("{}") ? "" : ", ";
            json = "{\"Token\": \"" + secret + "\"" + separator + json.substring(1);
        }
        return JsonReader.decode(
                json.getBytes(StandardCharsets.UTF_8),
                method.requestCodec(),
                JsonMode.STRICT,
                method.requestCodec().zero());
    }

    private <Q, R> R asRoot(Method<Q, R> method, String request) {
        return server.call(method, read(method, request, ROOT));
    }

    /** Resets the fixtures, which earlier rows may have changed. */
    private void prepare() {
        asRoot(CatalogMethods.DEREGISTER, "{\"Node\": \"n1\"}");
        asRoot(CatalogMethods.DEREGISTER, "{\"Node\": \"n2\"}");
        asRoot(KvMethods.APPLY, "{\"Op\": \"set\", \"DirEnt\": {\"Key\": \"k/1\", \"Value\": \"ay8x\"}}");
        asRoot(
                CatalogMethods.REGISTER,
                "{\"Node\": \"n1\", \"Address\": \"10.0.0.1\", \"Service\": {\"Service\": \"web\"}, \"Checks\": ["
                        + "{\"CheckID\": \"c1\", \"Name\": \"c1\", \"Status\": \"critical\"},"
                        + "{\"CheckID\": \"c2\", \"Name\": \"c2\", \"Status\": \"passing\", \"ServiceID\": \"web\"}]}");
        asRoot(
                CoordinateMethods.UPDATE,
                "{\"Node\": \"n1\", \"Coord\": {\"Vec\": [0,0,0,0,0,0,0,0], \"Error\": 1.5, \"Height\": 0.00001}}");
        server.advance(Duration.ofSeconds(6));
        asRoot(ConfigMethods.DELETE, "{\"Entry\": {\"Kind\": \"service-defaults\", \"Name\": \"api\"}}");
        asRoot(ConfigMethods.APPLY, "{\"Entry\": {\"Kind\": \"service-defaults\", \"Name\": \"web\"}}");
        asRoot(
                IntentionMethods.APPLY,
                "{\"Op\": \"upsert\", \"Intention\": {\"SourceName\": \"app\", \"DestinationName\": \"db\","
                        + " \"Action\": \"allow\"}}");
        variables.put("session", asRoot(SessionMethods.APPLY, "{\"Op\": \"create\", \"Session\": {\"Node\": \"n1\"}}"));
        variables.put("accessor", token("").accessorId());
        asRoot(
                FederationMethods.APPLY,
                "{\"Op\": \"upsert\", \"State\": {\"Datacenter\": \"dc9\", \"MeshGateways\": ["
                        + "{\"Node\": {\"Node\": \"n1\"}, \"Service\": {\"Service\": \"gate\"}}]}}");
        asRoot(ConfigMethods.APPLY, "{\"Entry\": {\"Kind\": \"tcp-route\", \"Name\": \"route\"}}");
        variables.put("query", replaceQuery("find", ""));
        variables.put("queryWithToken", replaceQuery("with-token", ROOT));
    }

    /** Creates a prepared query, replacing any with the same name, and returns its ID. */
    private String replaceQuery(String name, String secret) {
        List<PreparedQuery> queries = asRoot(QueryMethods.LIST, "{}").queries();
        for (PreparedQuery query : Objects.requireNonNullElse(queries, List.<PreparedQuery>of())) {
            if (query.name().equals(name)) {
                asRoot(QueryMethods.APPLY, "{\"Op\": \"delete\", \"Query\": {\"ID\": \"" + query.id() + "\"}}");
            }
        }
        return asRoot(
                QueryMethods.APPLY,
                "{\"Op\": \"create\", \"Query\": {\"Name\": \"" + name + "\", \"Token\": \"" + secret
                        + "\", \"Service\": {\"Service\": \"web\"}}}");
    }

    private ACLToken token(String rules) {
        tokens++;
        ACLPolicy policy = server.call(
                AclMethods.POLICY_SET,
                new ACLPolicySetRequest(
                        new ACLPolicyBuilder()
                                .name("policy-" + tokens)
                                .rules(rules)
                                .build(),
                        "",
                        asRoot()));
        return server.call(
                AclMethods.TOKEN_SET,
                new ACLTokenSetRequest(
                        new ACLTokenBuilder()
                                .policies(List.of(new ACLLink(policy.id(), "")))
                                .build(),
                        true,
                        "",
                        asRoot()));
    }

    private static WriteRequest asRoot() {
        return new WriteRequest(ROOT);
    }
}
