package dev.praetor.interop.process;

import static dev.praetor.interop.agent.DefaultDenyAgents.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Named ports, token names and optional agent features, on a server and a client agent. */
@Tag("slow")
class AgentSettingsTest {

    private static final String ACL = "acl { enabled = true, default_policy = \"deny\", tokens { %s } }";
    private static final String PORTS =
            "[{\"Name\":\"http\",\"Port\":8080,\"Default\":true},{\"Name\":\"admin\",\"Port\":9090,\"Default\":false}]";

    @TempDir
    static Path directory;

    static TestAgent server;
    static TestAgent client;

    @BeforeAll
    static void start() {
        server = TestAgent.start(
                directory,
                List.of(
                        "-dev",
                        "-hcl",
                        ACL.formatted("initial_management = \"" + ROOT + "\", default = \"" + ROOT + "\"")));
        client = startClient("client", """
            disable_remote_exec = false
            telemetry { enable_host_metrics = true, prometheus_retention_time = "1m", disable_hostname = true }
            service {
              name = "api"
              ports = [{ name = "http", port = 8080, default = true }, { name = "admin", port = 9090 }]
            }
            """);
    }

    private static TestAgent startClient(String name, String settings) {
        return TestAgent.start(directory, clientFlags(name, settings));
    }

    private static List<String> clientFlags(String name, String settings) {
        return List.of(
                "-node", name,
                "-data-dir", directory.resolve(name).toString(),
                "-retry-join", server.lanAddress(),
                "-hcl", ACL.formatted("default = \"" + ROOT + "\""),
                "-hcl", settings);
    }

    private static String compact(HttpResponse<String> response) {
        return response.body().replaceAll("\\s", "");
    }

    private static void awaitBody(TestAgent agent, String path, String... parts) {
        Awaitility.await()
                .untilAsserted(() -> assertThat(compact(agent.get(path))).contains(parts));
    }

    @Test
    void configuredPortsReachTheCatalogAndTheStreams() {
        String fields = "\"Port\":8080,\"Ports\":" + PORTS;
        awaitBody(client, "/v1/agent/service/api", fields);
        awaitBody(client, "/v1/catalog/service/api", "\"ServicePort\":8080,\"ServicePorts\":" + PORTS);
        HttpResponse<String> streamed = client.get("/v1/health/service/api?index=1&wait=25s");
        assertThat(streamed.headers().firstValue("X-Consul-Query-Backend")).hasValue("streaming");
        assertThat(compact(streamed)).contains(fields);
        assertThat(client.get("/v1/health/service/consul?index=1&wait=5s").body())
                .contains("consul")
                .doesNotContain("Ports");

        awaitBody(
                client,
                "/v1/agent/metrics?format=prometheus",
                "consul_grpc_client_connections{server_type=\"internal\"}1");
        awaitBody(server, "/v1/agent/metrics", "grpc.server.streams", "grpc.server.connections");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a | agent/service/register | {\"Name\":\"a\",\"Ports\":%s}",
                "b | catalog/register |"
                        + " {\"Node\":\"n\",\"Address\":\"10.0.0.1\",\"Service\":{\"Service\":\"b\",\"Ports\":%s}}",
                "c | txn |"
                        + " [{\"Service\":{\"Verb\":\"set\",\"Node\":\"n\",\"Service\":{\"Service\":\"c\",\"Ports\":%s}}}]"
            })
    void everyKindOfRegistrationValidatesAndStoresPorts(String service, String path, String body) {
        client.put("/v1/catalog/register", "{\"Node\":\"n\",\"Address\":\"10.0.0.1\"}");
        HttpResponse<String> rejected = client.put("/v1/" + path, body.formatted(PORTS.replace("false", "true")));
        assertThat(rejected.body()).contains("exactly one default port, got 2");
        assertThat(client.put("/v1/" + path, body.formatted(PORTS)).statusCode())
                .isEqualTo(200);
        awaitBody(server, "/v1/health/service/" + service, "\"Port\":8080,\"Ports\":" + PORTS);
    }

    @Test
    void tokensKeepTheirNames() {
        String accessor = "aaaaaaaa-0000-4000-8000-00000000000a";
        assertThat(compact(client.put("/v1/acl/token", "{\"AccessorID\":\"" + accessor + "\",\"Name\":\"deploy\"}")))
                .contains("\"Name\":\"deploy\"");
        assertThat(compact(client.put("/v1/acl/token/" + accessor + "/clone", "{\"Name\":\"copy\"}")))
                .contains("\"Name\":\"copy\"");
        awaitBody(client, "/v1/acl/tokens", "\"Name\":\"deploy\"", "\"Name\":\"copy\"");
        assertThat(client.get("/v1/acl/token/00000000-0000-0000-0000-000000000002")
                        .body())
                .contains("Anonymous")
                .doesNotContain("\"Name\"");
        awaitBody(server, "/v1/praetor/features", "token-names");
    }

    @Test
    void execRunsOnlyWhereItIsEnabled() throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                        Executable.path(), "exec", "-wait=5s", "echo out; echo err >&2; exit 3")
                .redirectErrorStream(true);
        command.environment().putAll(server.environment());
        Process process = command.start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("client: out", "client: err", "client: finished with exit code 3", "1 / 1 node(s)");
        assertThat(process.waitFor()).isEqualTo(2);
        assertThat(server.log()).contains("ignoring remote exec event, disabled.");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void reportsHostMetricsOnlyIfEnabled() {
        awaitBody(
                client,
                "/v1/agent/metrics?format=prometheus",
                "consul_host_memory_total",
                "consul_host_disk_size{path=");
        assertThat(server.get("/v1/agent/metrics").body()).doesNotContain("host.memory");
    }

    @Test
    void limitsRpcsAndClosesStalledConnections() throws IOException {
        List<String> flags = clientFlags(
                "limited",
                "limits { rpc_rate = 0.001, rpc_max_burst = 1 } http_config { read_header_timeout = \"1s\" }");
        try (TestAgent limited = TestAgent.launch(Executable.path(), directory, flags)) {
            Awaitility.await()
                    .ignoreExceptions()
                    .until(() -> limited.get("/v1/kv/a").statusCode() == 429);
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), limited.httpPort())) {
                socket.setSoTimeout(60_000);
                socket.getOutputStream().write("GET / HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
                assertThat(socket.getInputStream().read()).isEqualTo(-1);
            }
        }
    }
}
