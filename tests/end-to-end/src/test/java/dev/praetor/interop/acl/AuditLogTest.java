package dev.praetor.interop.acl;

import static dev.praetor.interop.agent.DefaultDenyAgents.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the audit logs of a server, which writes files, and a client agent, which writes to standard output. */
@Tag("slow")
class AuditLogTest {

    private static final String OTHER = "bbbbbbbb-0000-4000-8000-000000000002";
    private static final String ACL = "acl { enabled = true, default_policy = \"deny\", tokens { %s } }";

    @TempDir
    static Path directory;

    static TestAgent server;

    @BeforeAll
    static void start() {
        server = TestAgent.start(
                directory,
                List.of(
                        "-dev",
                        "-hcl",
                        ACL.formatted("initial_management = \"" + ROOT + "\", default = \"" + ROOT + "\""),
                        "-hcl",
                        "audit { enabled = true, sink \"s\" { path = \"" + directory + "/audit/audit.json\" } }"));
        Awaitility.await().until(() -> server.get("/v1/acl/token/self").statusCode() == 200);
        assertThat(server.put("/v1/acl/token", "{\"SecretID\": \"" + OTHER + "\", \"Description\": \"guest\"}")
                        .statusCode())
                .isEqualTo(200);
    }

    private static Path file() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("audit"))) {
            return files.findAny().orElseThrow();
        }
    }

    /** Waits for the server's lines that contain a text. */
    private static List<String> events(String text, int count) {
        return Awaitility.await()
                .until(
                        () -> Files.readAllLines(file()).stream()
                                .filter(line -> line.contains(text))
                                .toList(),
                        lines -> lines.size() == count);
    }

    private static Socket send(String requestLine, String headers) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.httpPort());
        socket.getOutputStream()
                .write((requestLine + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + headers + "\r\n")
                        .getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static void call(String requestLine, String headers) throws IOException {
        try (Socket socket = send(requestLine, headers)) {
            socket.getInputStream().readAllBytes();
        }
    }

    @Test
    void writesTwoLinesInEnterprisesFormat() throws IOException {
        call("DELETE /v1/kv/format?recurse", "User-Agent: a \"b\"\r\nX-Consul-Token: " + OTHER + "\r\n");

        String expected = """
            {"created_at":"TIME","event_type":"audit","payload":{"id":"ID","version":"1","type":"HTTPEvent",\
            "timestamp":"TIME","auth":{"accessor_id":"ID","description":"guest","create_time":"TIME"},\
            "request":{"operation":"DELETE","endpoint":"/v1/kv/format","remote_addr":"127.0.0.1:PORT",\
            "user_agent":"a \\"b\\"","host":"localhost","query_params":{"recurse":""}},%s}}\
            """;
        assertThat(events("/v1/kv/format", 2))
                .map(line -> line.replaceAll("20[0-9-]{8}T[0-9:.]+Z", "TIME")
                        .replaceAll("[0-9a-f-]{36}", "ID")
                        .replaceAll("1:[0-9]+\"", "1:PORT\""))
                .containsExactly(
                        expected.formatted("\"stage\":\"OperationStart\""),
                        expected.formatted("\"response\":{\"status\":\"403\"},\"stage\":\"OperationComplete\""));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @CsvSource({
        "GET /v1/no-such-endpoint, '', 404",
        "GET /v1/kv/%zz, '', 400",
        "GET /v1/kv/bad-header, no colon, 400",
        "PUT /v1/kv/bad-expectation, Expect: more, 417",
        "POST /v1/kv/wrong-method, '', 405",
        "GET /v1/kv/bad-query?a=%zz, '', 500",
        "GET /v1/kv/unknown-token?token=nope, '', 403",
        "GET //v1/kv/redirected, '', 307",
        "PUT /v1/kv/cross-site, Origin: http://example.com, 403",
        "PUT /v1/kv/too-large, Content-Length: 99999999, 413"
    })
    void recordsRejectedRequests(String requestLine, String header, int status) throws IOException {
        call(requestLine, header.isEmpty() ? "" : header + "\r\n");
        assertThat(events(requestLine.split("[ ?]", -1)[1], 2).getLast()).contains("\"status\":\"" + status + "\"");
    }

    @Test
    void recordsWhatIsErasedOrRolledBack() throws IOException {
        call("DELETE /v1/praetor/history?kind=key&name=erased/a%3Db", "");
        call("PUT /v1/praetor/rollback?kind=key&prefix=undone/&to=5&dry-run", "");

        assertThat(events("erased/", 2).getLast()).contains("{\"kind\":\"key\",\"name\":\"erased/a=b\"}");
        assertThat(events("undone/", 2).getLast())
                .contains("{\"dry-run\":\"\",\"kind\":\"key\",\"prefix\":\"undone/\",\"to\":\"5\"}");
    }

    @Test
    void completesARequestWhoseClientDisconnects() throws IOException {
        String index = server.put("/v1/kv/current", "")
                .headers()
                .firstValue("X-Praetor-Index")
                .orElseThrow();
        try (Socket _ = send("GET /v1/kv/abandoned?wait=5m&index=" + index, "")) {
            assertThat(events("/v1/kv/abandoned", 1).getFirst()).contains("OperationStart", "Initial Management Token");
        }
        assertThat(events("/v1/kv/abandoned", 2).getLast()).contains("\"status\":\"499\"");
    }

    @Test
    void recordsNoSecretsBodiesOrOtherPaths() throws IOException {
        server.put("/v1/kv/body", "confidential");
        server.get("/ui/");
        List<String> targets = List.of(
                "/v1/kv/a?token=%s",
                "/v1/kv/a?%%74oken=%s",
                "/v1/kv/a?dc=dc1;token=%s",
                "/v1/kv/a?dc=dc1?token=%s",
                "/v1/acl/tokens?filter=SecretID==%s",
                "/v1/kv/a%%3Ftoken=%s",
                "/v1/kv/a%%3Fraw%%26token%%3D%s",
                "/v1/kv/a&token=%s",
                "/v1/acl/info/%s",
                "/v1/acl/%%63lone/%s",
                "/v1//acl/destroy/%s",
                "/v1/acl/token/%s",
                "/v1/acl/token/%s/clone",
                "/v1/acl/token/%S",
                "/v1/acl/token/%s%%zz",
                "/v1/kv/%1$S?token=%1$s",
                "/v1/praetor/history?prefix=a?token=%s",
                "/v1/acl/token/self/%s",
                "/v1/acl/token/%s%%20",
                "/v1/acl/token/%s/../self",
                "/v1/acl/policy/%s",
                "/v1/acl/tokens/%s",
                "/v1/acl/bootstrap/%s",
                "/v1/ACL/token/%s",
                "/v1/agent/token/default/%s",
                "/v1/praetor/join-token/%s",
                "/v1/query/%s/execute",
                "/v1/kv/a?dc=%s",
                "/v1/kv/%1$s?token=%1$s");
        for (String target : targets) {
            call("GET " + target.formatted(OTHER), "User-Agent: secrets\r\n");
        }
        call("GET /v1/kv/a", "User-Agent: secrets\r\nAuthorization: Bearer " + OTHER + "\r\n");
        call("GET /v1/acl/token/00000000-0000-0000-0000-000000000002", "User-Agent: secrets\r\n");

        assertThat(events("\"secrets\"", 2 * (targets.size() + 2)))
                .anyMatch(line -> line.contains("/v1/acl/token/00000000-"));
        assertThat(file()).content().doesNotContainIgnoringCase(OTHER, ROOT, "confidential", "\"/ui/");
        assertThat(Awaitility.await().until(server::log, log -> log.contains("/v1/acl/token/00000000-")))
                .contains("/v1/acl/token/bbbbbbbb-<hidden>")
                .doesNotContainIgnoringCase(OTHER);
    }

    @Test
    void aClientAgentLogsOnlyWritesToStandardOutputAndFlushesOnExit() {
        try (TestAgent client = TestAgent.start(
                directory,
                List.of(
                        "-node",
                        "client",
                        "-data-dir",
                        directory.resolve("client").toString(),
                        "-retry-join",
                        server.lanAddress(),
                        "-hcl",
                        ACL.formatted("default = \"" + ROOT + "\""),
                        "-hcl",
                        "audit { enabled = true, include_reads = false, sink \"s\" { path = \"/dev/stdout\" } }"))) {
            client.get("/v1/kv/read");
            client.put("/v1/kv/written?token=" + OTHER, "v");
            client.terminate();

            assertThat(client.log().lines().filter(line -> line.startsWith("{\"created_at\"")))
                    .hasSize(2)
                    .allMatch(line -> line.contains("/v1/kv/written") && line.contains("\"guest\""));
        }
    }

    @Test
    void anUnusableSinkStopsTheAgent() throws IOException {
        Path notADirectory = Files.writeString(directory.resolve("plain"), "");
        try (TestAgent agent = TestAgent.launch(
                Executable.path(),
                directory,
                List.of(
                        "-dev",
                        "-hcl",
                        "audit { enabled = true, sink \"s\" { path = \"" + notADirectory + "/audit.json\" } }"))) {
            assertThat(agent.awaitExit()).isEqualTo(1);
            assertThat(agent.log()).contains("cannot open the audit sink", notADirectory.toString());
        }
    }
}
