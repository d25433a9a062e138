package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Peers Praetor with itself and with Consul. The Consul cases need {@code CONSUL_BINARY}. */
@Tag("slow")
final class PeeringTest {

    enum Other {
        PRAETOR,
        CONSUL_DIALS,
        CONSUL_ACCEPTS
    }

    private static final Pattern TOKEN = Pattern.compile("\"PeeringToken\":\\s*\"([^\"]+)\"");
    private static final String WEB = "/v1/health/service/web?peer=other";

    @TempDir
    private Path directory;

    private final List<TestAgent> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.reversed().forEach(TestAgent::close);
    }

    @Tag("consul")
    @ParameterizedTest
    @EnumSource
    void exportsReachThePeerUntilThePeeringIsDeleted(Other other) throws IOException {
        // The datacenter is part of the SNI name, where the JDK allows no underscore.
        TestAgent theirs = server("their_dc", other != Other.PRAETOR);
        TestAgent ours = server("our_dc", false);
        String token = other == Other.CONSUL_ACCEPTS ? establish(theirs, ours) : establish(ours, theirs);
        for (TestAgent exporter : List.of(ours, theirs)) {
            register(exporter, "{\"Service\": \"web\", \"Port\": 80}", "passing");
            register(exporter, "{\"Service\": \"private\"}", "passing");
            register(exporter, "{\"Kind\": \"mesh-gateway\", \"Service\": \"gateway\", \"Port\": 8443}", "passing");
            register(exporter, """
                {"Kind": "connect-proxy", "Service": "proxy", "Port": 81, "Proxy": {"DestinationServiceName": "web"}}\
                """, "passing");
            export(exporter, "web");
        }
        for (TestAgent importer : List.of(ours, theirs)) {
            awaitBody(importer, WEB, "web:overall-check");
            awaitBody(importer, "/v1/health/connect/web?peer=other", "web.default.default.other.external.");
            assertThat(body(importer.get("/v1/health/connect/web?peer=other")))
                    .contains("8443", "/gateway/mesh/dc/", "consul-virtual");
            assertThat(body(importer.get("/v1/health/service/private?peer=other"))
                            .strip())
                    .isEqualTo("[]");
            assertThat(body(importer.get("/v1/health/service/web"))).doesNotContain("overall-check");
        }
        assertThat(body(ours.get("/v1/imported-services")))
                .isEqualToIgnoringWhitespace("[{\"Service\": \"web\", \"SourcePeer\": \"other\"}]");
        for (TestAgent exporter : List.of(ours, theirs)) {
            register(exporter, "{\"Service\": \"web\", \"Port\": 80}", "critical");
        }
        awaitBody(ours, WEB, "critical");
        awaitBody(theirs, WEB, "critical");

        changeSingleInstances(ours, theirs);
        changeSingleInstances(theirs, ours);

        export(ours, "private");
        awaitBody(theirs, "/v1/health/service/private?peer=other", "private:overall-check");
        assertThat(body(theirs.get(WEB)).strip()).isEqualTo("[]");

        body((other == Other.CONSUL_DIALS ? theirs : ours).delete("/v1/peering/other"));
        awaitBody(other == Other.CONSUL_DIALS ? ours : theirs, "/v1/peering/other", "TERMINATED");
        assertThat(body(ours.get(WEB)).strip()).isEqualTo("[]");
        String decoded = new String(Base64.getDecoder().decode(token), StandardCharsets.UTF_8);
        assertThat(ours.log())
                .doesNotContain(token, decoded.replaceAll("(?s).*\"EstablishmentSecret\":\"([^\"]+)\".*", "$1"));
    }

    @Tag("consul")
    @Test
    void consulClientAgentsManagePeerings() throws IOException {
        RealConsul consul = RealConsul.require();
        TestAgent theirs = server("theirs", false);
        TestAgent ours = server("ours", false);
        Path home = Files.createDirectories(directory.resolve("client"));
        TestAgent client = TestAgent.start(
                consul,
                home,
                List.of(
                        "-node",
                        "client",
                        "-datacenter",
                        "ours",
                        "-data-dir",
                        home.resolve("data").toString(),
                        "-retry-join",
                        ours.lanAddress()));
        running.add(client);
        establish(theirs, client);
        register(theirs, "{\"Service\": \"web\"}", "passing");
        export(theirs, "web");
        export(client, "db");

        awaitBody(client, WEB + "&cached", "web:overall-check");
        awaitBody(client, "/v1/peerings", "ACTIVE");
        assertThat(client.get("/v1/peering/other").headers().firstValue("X-Consul-Index"))
                .isPresent()
                .isNotEqualTo(Optional.of("1"));
        assertThat(body(client.get("/v1/exported-services"))).contains("\"db\"", "\"other\"");
        assertThat(body(client.post("/v1/peering/token", "{\"PeerName\": \"third\"}")))
                .containsPattern(TOKEN);
        body(client.delete("/v1/peering/other"));
        awaitBody(theirs, "/v1/peering/other", "TERMINATED");
    }

    /** The dialer's snapshot moves to a new cluster, which continues the stream. */
    @Tag("consul")
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false"})
    void aPeeringSurvivesARestore(boolean fromConsul, boolean toConsul) throws IOException, InterruptedException {
        TestAgent before = server("before", fromConsul);
        TestAgent after = server("after", toConsul);
        TestAgent exporter = server("exporter", false);
        establish(exporter, before);
        register(exporter, "{\"Service\": \"web\"}", "passing");
        export(exporter, "web");
        awaitBody(before, WEB, "web:overall-check");

        try (HttpClient http = HttpClient.newHttpClient()) {
            byte[] snapshot = http.send(
                            HttpRequest.newBuilder(URI.create(before.url() + "/v1/snapshot"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofByteArray())
                    .body();
            before.kill();
            body(http.send(
                    HttpRequest.newBuilder(URI.create(after.url() + "/v1/snapshot"))
                            .PUT(HttpRequest.BodyPublishers.ofByteArray(snapshot))
                            .build(),
                    HttpResponse.BodyHandlers.ofString()));
        }
        awaitBody(after, WEB, "web:overall-check");
        register(exporter, "{\"Service\": \"web\"}", "critical");
        awaitBody(after, WEB, "critical");
    }

    @Test
    void aServiceThatDoesNotFitHoldsUpNoOtherAndIsImportedLater() throws IOException {
        TestAgent exporter = server("exporter", false);
        TestAgent importer =
                TestAgent.withHeap("80m", Files.createDirectories(directory.resolve("importer")), List.of("-dev"));
        running.add(importer);

        register(exporter, "{\"Service\": \"web\", \"Port\": 80}", "passing");
        export(exporter, "*");
        establish(exporter, importer);
        awaitInstances(importer, "web:80");
        overfill(exporter, importer, "big");
        register(exporter, "{\"Service\": \"web\", \"Port\": 81}", "passing");
        awaitInstances(importer, "web:81");

        body(importer.delete("/v1/kv/fill?recurse"));
        await().untilAsserted(
                        () -> assertThat(importer.get("/v1/praetor/doctor").body())
                                .contains("\"peering\"")
                                .doesNotContain("entries-failing"));
        assertThat(body(importer.get("/v1/catalog/service/big?peer=other")).split("\"ServiceID\""))
                .hasSize(8);
        assertThat(importer.log()).doesNotContain("peering stream ended");
    }

    @Test
    void aServiceThatDoesNotFitStillGetsItsHealthAndRemovals() throws IOException {
        TestAgent exporter = server("exporter", false);
        TestAgent importer =
                TestAgent.withHeap("80m", Files.createDirectories(directory.resolve("importer")), List.of("-dev"));
        running.add(importer);
        String instance = "{\"ID\": \"%s\", \"Service\": \"web\", \"Port\": %d}";
        for (String id : List.of("a", "b", "c")) {
            registerOn(exporter, id, instance.formatted(id, 80), "passing");
        }
        export(exporter, "*");
        establish(exporter, importer);
        awaitInstances(importer, "a:80", "b:80", "c:80");
        overfill(exporter, importer, "web");

        registerOn(exporter, "a", instance.formatted("a", 80), "critical");
        awaitInstancesAt(importer, WEB + "&passing", "b:80", "c:80");
        registerOn(exporter, "a", instance.formatted("a", 80), "passing");
        registerOn(exporter, "b", instance.formatted("b", 81), "passing");
        body(exporter.put("/v1/catalog/deregister", "{\"Node\": \"c\"}"));
        awaitInstancesAt(importer, WEB + "&passing", "a:80");

        body(importer.delete("/v1/kv/fill?recurse"));
        awaitInstancesAt(importer, WEB + "&passing", "a:80", "b:81");
    }

    /** Fills the importer's store, and adds seven critical instances to a service, which then does not fit. */
    private static void overfill(TestAgent exporter, TestAgent importer, String service) {
        int keys = 0;
        while (importer.put("/v1/kv/fill/" + keys++, "x".repeat(250_000)).statusCode() == 200) {
            assertThat(keys).isLessThan(200);
        }

        // Short tags take much more room in the store than in a message.
        String tags =
                IntStream.range(0, 12_000).mapToObj(tag -> "\"" + tag + "\"").collect(Collectors.joining(","));
        for (int id = 0; id < 7; id++) {
            register(
                    exporter,
                    "{\"ID\": \"big%d\", \"Service\": \"%s\", \"Tags\": [%s]}".formatted(id, service, tags),
                    "critical");
        }
        awaitBody(importer, "/v1/praetor/doctor", "import fails for service \\\"" + service + "\\\"");
    }

    private TestAgent server(String name, boolean consul) throws IOException {
        Path home = Files.createDirectories(directory.resolve(name));
        int port = Ports.free();
        String datacenter = name.equals("after") ? "before" : name;
        // Consul's dev mode cannot save snapshots.
        List<String> flags = List.of(
                "-server",
                "-bootstrap",
                "-data-dir",
                home.resolve("data").toString(),
                "-node",
                name,
                "-datacenter",
                datacenter,
                "-hcl",
                "ports { grpc_tls = " + port + " }\nperformance { raft_multiplier = 1 }");
        TestAgent agent = consul ? TestAgent.start(RealConsul.require(), home, flags) : TestAgent.start(home, flags);
        running.add(agent);
        awaitBody(agent, "/v1/catalog/service/consul", "grpc_tls_port");
        awaitBody(agent, "/v1/connect/ca/roots", "BEGIN CERTIFICATE");
        return agent;
    }

    private static String establish(TestAgent acceptor, TestAgent dialer) {
        Matcher token = TOKEN.matcher(body(acceptor.post("/v1/peering/token", "{\"PeerName\": \"other\"}")));
        assertThat(token.find()).isTrue();
        // A new Consul server needs a moment to get its certificate.
        await().atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> body(dialer.post(
                        "/v1/peering/establish",
                        "{\"PeerName\": \"other\", \"PeeringToken\": \"" + token.group(1) + "\"}")));
        return token.group(1);
    }

    /** Adds, changes and removes one instance at a time, next to the critical instance "web". */
    private static void changeSingleInstances(TestAgent exporter, TestAgent importer) {
        for (String id : List.of("c", "a", "b")) {
            register(exporter, "{\"ID\": \"%s\", \"Service\": \"web\", \"Port\": 1}".formatted(id), "critical");
            awaitBody(importer, WEB, "\"" + id + ":overall-check");
        }
        register(exporter, "{\"ID\": \"b\", \"Service\": \"web\", \"Port\": 2}", "critical");
        awaitInstances(importer, "a:1", "b:2", "c:1", "web:80");
        body(exporter.put("/v1/catalog/deregister", "{\"Node\": \"n1\", \"ServiceID\": \"a\"}"));
        awaitInstances(importer, "b:2", "c:1", "web:80");
    }

    private static void awaitInstances(TestAgent importer, String... idsAndPorts) {
        awaitInstancesAt(importer, WEB, idsAndPorts);
    }

    private static void awaitInstancesAt(TestAgent importer, String path, String... idsAndPorts) {
        Pattern instance = Pattern.compile("(?s)\"Service\": ?\\{\\s*\"ID\": ?\"(\\w+)\".*?\"Port\": ?(\\d+)");
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(
                                instance.matcher(body(importer.get(path))).results())
                        .map(match -> match.group(1) + ":" + match.group(2))
                        .containsExactly(idsAndPorts));
    }

    private static void register(TestAgent agent, String service, String status) {
        registerOn(agent, "n1", service, status);
    }

    /** The status is that of the node. */
    private static void registerOn(TestAgent agent, String node, String service, String status) {
        body(agent.put("/v1/catalog/register", """
            {"Node": "%s", "Address": "10.0.0.1", "Service": %s, "Check": {"Name": "up", "Status": "%s"}}\
            """.formatted(node, service, status)));
    }

    private static void export(TestAgent agent, String service) {
        body(agent.put("/v1/config", """
            {"Kind": "exported-services", "Name": "default", "Services": [{"Name": "%s", "Consumers": [{"Peer": "other"}]}]}\
            """.formatted(service)));
    }

    private static void awaitBody(TestAgent agent, String path, String expected) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(agent.get(path).body()).as(agent::log).contains(expected));
    }

    private static String body(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
