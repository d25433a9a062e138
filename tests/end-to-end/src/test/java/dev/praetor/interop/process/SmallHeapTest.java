package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.HttpsPort;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An agent with a heap of 128 MiB survives expensive requests, keeps secrets out of its log and stops serving deleted
 * tokens. The tests share one agent.
 */
@Tag("slow")
@Tag("soak")
final class SmallHeapTest {

    private static final String ROOT = "11111111-2222-4333-8444-555555555555";
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Pattern SECRET_ID = Pattern.compile("\"SecretID\": ?\"([^\"]+)\"");
    private static final HttpsPort HTTPS = new HttpsPort();

    @TempDir
    private static Path directory;

    private static HttpServer backend;
    private static TestAgent agent;

    @BeforeAll
    static void start() throws IOException {
        backend = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        backend.start();
        Path script = directory.resolve("praetor");
        Files.writeString(script, "#!/bin/sh\nPRAETOR_JAVA_OPTIONS=-Xmx128m exec " + Executable.path() + " \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        String config = """
            acl { enabled = true, default_policy = "deny", tokens { initial_management = "%s", agent = "%s" } }
            ui_config { enabled = true, metrics_proxy { base_url = "%s" } }
            """.formatted(ROOT, ROOT, backendUrl("PROXYPASSWORD"));
        agent = TestAgent.launch(
                script.toString(), directory, List.of("-dev", "-hcl", config, "-hcl", HTTPS.configure(directory)));
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> agent.get("/v1/catalog/nodes?token=" + ROOT).body().contains("interop"));
    }

    @AfterAll
    static void stop() {
        backend.stop(0);
        if (agent != null) {
            agent.close();
        }
    }

    @AfterEach
    void stillServesRequests() {
        assertThat(agent.get("/v1/catalog/nodes?token=" + ROOT).body()).contains("interop");
    }

    private static String backendUrl(String password) {
        return "http://user:" + password + "@127.0.0.1:" + backend.getAddress().getPort();
    }

    private static String putAsRoot(String path, String body) {
        HttpResponse<String> response = agent.put(path + "?token=" + ROOT, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    /** Uses the HTTPS port for HTTP/2, and the plain port for HTTP/1.1. */
    private static HttpResponse<String> send(Version version, String method, String path, String body) {
        URI uri = URI.create((version == Version.HTTP_2 ? HTTPS.url() : agent.url()) + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (HttpClient client = HTTPS.newClient(version)) {
            HttpResponse<String> response = client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                    .join();
            assertThat(response.version()).isEqualTo(version);
            return response;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP_1_1, /v1/catalog/register, Checks",
        "HTTP_1_1, /v1/agent/service/register, Checks",
        "HTTP_1_1, /v1/config, Sources",
        "HTTP_2, /v1/catalog/register, Checks",
        "HTTP_2, /v1/agent/service/register, Checks",
        "HTTP_2, /v1/config, Sources"
    })
    void rejectsABodyThatExpandsWhenDecoded(Version version, String path, String field) {
        HttpResponse<String> response =
                send(version, "PUT", path, "{\"" + field + "\":[" + "{},".repeat(2_700_000) + "{}]}");

        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.body()).startsWith("Request too large: decoding it needs more than the limit of ");
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void rejectsAResponseThatExpandsWhenIndented(Version version) {
        String nested = "{\"a\":".repeat(450) + "[" + "1,".repeat(80_000) + "1]" + "}".repeat(450);
        putAsRoot("/v1/config", "{\"Kind\":\"proxy-defaults\",\"Name\":\"global\",\"Config\":" + nested + "}");

        HttpResponse<String> response =
                send(version, "GET", "/v1/config/proxy-defaults/global?pretty&token=" + ROOT, "");

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).startsWith("Not enough memory for ").contains("7/8 of the agent's heap");
    }

    @Test
    void doesNotCacheAReadWithALongParameter() {
        String path = "/v1/catalog/service/web?cached&tag=" + "x".repeat(100_000);
        agent.get(path);

        assertThat(agent.get(path).headers().firstValue("X-Cache")).contains("MISS");
    }

    /** Each filter compiles to about 3 MB, and the server keeps a result once it has been requested twice. */
    @Test
    void doesNotKeepEveryCompiledFilter() {
        for (int filter = 0; filter < 60; filter++) {
            String match = "Node matches `" + filter + "[a-z]{900}".repeat(4) + "`";
            String path = "/v1/catalog/nodes?filter="
                    + URLEncoder.encode(String.join(" or ", Collections.nCopies(10, match)), StandardCharsets.UTF_8);
            agent.get(path);

            assertThat(agent.get(path).statusCode()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void matchesAFilterWithThousandsOfGroups(Version version) {
        String filter = "Node matches `" + "(z*)".repeat(8_000) + "interop`";

        HttpResponse<String> response = send(
                version,
                "GET",
                "/v1/catalog/nodes?token=" + ROOT + "&filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8),
                "");

        assertThat(response.body()).contains("\"interop\"");
    }

    @Test
    void rejectsALongBearerTokenBeforeParsingIt() {
        String login = "{\"AuthMethod\":\"jwt\",\"BearerToken\":\"" + "x".repeat(200_000) + "\"}";

        assertThat(agent.post("/v1/acl/login", login).body())
                .contains("BearerToken has 200000 characters, the limit is 131072");
    }

    @Test
    void aDeletedTokenLosesItsCachedQueryAndItsLogStream() throws IOException {
        String accessor = "22222222-2222-4333-8444-555555555555";
        Matcher created = SECRET_ID.matcher(putAsRoot(
                "/v1/acl/token",
                "{\"AccessorID\":\"" + accessor + "\",\"Policies\":[{\"Name\":\"builtin/global-read-only\"}]}"));
        assertThat(created.find()).isTrue();
        String token = created.group(1);
        agent.post("/v1/query?token=" + ROOT, "{\"Name\":\"servers\",\"Service\":{\"Service\":\"consul\"}}");
        String execute = "/v1/query/servers/execute?cached&token=" + token;
        agent.get(execute);
        assertThat(agent.get(execute).headers().firstValue("X-Cache")).contains("HIT");

        try (Socket monitor = new Socket(InetAddress.getLoopbackAddress(), agent.httpPort())) {
            monitor.setSoTimeout((int) LIMIT.toMillis());
            monitor.getOutputStream()
                    .write(("GET /v1/agent/monitor?loglevel=error&token=" + token + " HTTP/1.0\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(monitor.getInputStream().readNBytes(12)).asString().endsWith(" 200");

            agent.delete("/v1/acl/token/" + accessor + "?token=" + ROOT);

            assertThat(agent.get(execute).statusCode()).isEqualTo(403);
            assertThatNoException().isThrownBy(monitor.getInputStream()::readAllBytes);
        }
    }

    @Test
    void credentialsInUrlsReachNeitherTheLogNorTheCheckOutput() throws IOException, InterruptedException {
        HttpRequest proxied = HttpRequest.newBuilder(
                        URI.create(agent.url() + "/v1/internal/ui/metrics-proxy/api/v1/query?token=PROXYTOKEN"))
                .header("X-Consul-Token", ROOT)
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThat(client.send(proxied, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(200);
        }
        agent.get("/v1/kv/escaped?%74oken=ESCAPEDTOKEN");
        putAsRoot(
                "/v1/agent/check/register",
                "{\"Name\":\"web\",\"Interval\":\"1s\",\"HTTP\":\"" + backendUrl("CHECKPASSWORD") + "/\"}");

        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(agent.get("/v1/agent/checks?token=" + ROOT).body())
                    .contains("HTTP GET " + backendUrl("hidden") + "/: 200 OK");
            assertThat(agent.log()).contains("proxying request", "/v1/kv/escaped");
        });
        assertThat(agent.log()).doesNotContain("PROXYPASSWORD", "PROXYTOKEN", "CHECKPASSWORD", "ESCAPEDTOKEN", ROOT);
    }

    @Test
    void rejectsAGossipStreamThatExpandsWhenDecoded() throws IOException {
        // A push/pull of 4,000,000 nodes without fields.
        byte[] stream = HexFormat.of().parseHex("0681a54e6f646573ce003d0900" + "80".repeat(4_000_000));
        URI gossip = URI.create("tcp://" + agent.lanAddress());
        try (Socket socket = new Socket(gossip.getHost(), gossip.getPort())) {
            socket.getOutputStream().write(stream);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(agent.log())
                            .contains("Failed to read remote state: decoding the message needs more than the limit"));
        }
    }
}
