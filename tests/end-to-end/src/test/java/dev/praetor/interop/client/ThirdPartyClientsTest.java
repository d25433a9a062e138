package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs third-party clients in other languages against the packaged binary. */
@Tag("slow")
class ThirdPartyClientsTest {

    @TempDir
    static Path agentDirectory;

    static TestAgent agent;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        agent = TestAgent.dev(agentDirectory);
    }

    @Test
    void curlWritesReadsAndWaits() {
        ExternalProgram.require("curl");
        String url = agent.url() + "/v1/kv/interop/curl";

        assertThat(curl("-X", "PUT", "-d", "hello", url).strip()).isEqualTo("true");
        assertThat(curl(url + "?raw")).isEqualTo("hello");
        assertThat(curl("-i", url)).contains("X-Consul-Index: ").contains("\"Value\": \"aGVsbG8=\"");
        assertThat(curl("-o", "/dev/null", "-w", "%{http_code}", url + "/missing"))
                .isEqualTo("404");
        assertThat(curl("--compressed", "-X", "DELETE", url).strip()).isEqualTo("true");
    }

    private String curl(String... arguments) {
        String[] command = new String[arguments.length + 2];
        command[0] = "curl";
        command[1] = "-sS";
        System.arraycopy(arguments, 0, command, 2, arguments.length);
        return ExternalProgram.run(directory, agent.environment(), command);
    }

    @Test
    void goClientSeesEachChangeOfAKeyExactlyOnce() {
        ExternalProgram.require("go");
        ExternalProgram.copy("go", directory);

        String output = ExternalProgram.run(directory, agent.environment(), "go", "run", ".");

        String changes =
                IntStream.rangeClosed(0, 50).mapToObj(n -> "change " + n + "\n").collect(Collectors.joining());
        assertThat(output).endsWith(changes);
    }

    @Test
    void goStoreWorksOverHttpAndOverHttpsWithClientCertificates() throws IOException {
        ExternalProgram.require("go");
        ExternalProgram.copy("go-kv", directory);
        String all = "set and get\nbatch and list\ndelete\n";
        ExternalProgram.run(directory, agent.environment(), "go", "build", "-o", "store", ".");

        assertThat(ExternalProgram.run(directory, agent.environment(), "./store", "run"))
                .isEqualTo(all + all + "token and datacenter\n");

        ExternalProgram.run(directory, agent.environment(), "./store", "certificates", ".");
        int port = Ports.free(1).getFirst();
        Path settings = directory.resolve("https.json");
        // The burst of blocking queries opens as many connections as it may, so a low limit saves handshakes.
        Files.writeString(settings, """
            {"ports": {"https": %d}, "limits": {"http_max_conns_per_client": 10},
             "tls": {"https": {"verify_incoming": true,
             "ca_file": "%2$s/ca.pem", "cert_file": "%2$s/server.pem", "key_file": "%2$s/server-key.pem"}}}
            """.formatted(port, directory));
        try (TestAgent secured = TestAgent.start(directory, List.of("-dev", "-config-file", settings.toString()))) {
            assertThat(ExternalProgram.run(
                            directory,
                            secured.environment(),
                            "./store",
                            "https",
                            "https://127.0.0.1:" + port,
                            directory.toString()))
                    .isEqualTo(all + "https\n500 blocking queries\n");
        }
    }

    @Test
    void npmClientUsesKeysWatchesLocksAndServices() {
        assertNpmClientSucceeds(agent.environment());
    }

    @Test
    void npmClientWorksWithATokenUnderDefaultDeny() {
        String secret = "aaaaaaaa-0000-4000-8000-000000000002";
        try (TestAgent denying = DefaultDenyAgents.server(directory)) {
            DefaultDenyAgents.createToken(denying, secret, """
                key_prefix "interop/node/" { policy = "write" }
                service "interop-node" { policy = "write" }
                session_prefix "" { policy = "write" }
                node_prefix "" { policy = "read" }
                """);
            Map<String, String> environment = new HashMap<>(denying.environment());
            environment.put("CONSUL_HTTP_TOKEN", secret);
            assertNpmClientSucceeds(environment);
        }
    }

    private void assertNpmClientSucceeds(Map<String, String> environment) {
        ExternalProgram.require("node");
        ExternalProgram.require("npm");
        ExternalProgram.copy("node", directory);
        ExternalProgram.run(directory, environment, "npm", "ci", "--no-audit", "--no-fund");

        assertThat(ExternalProgram.run(directory, environment, "node", "client.js"))
                .endsWith("all steps passed\n");
    }

    @Test
    void pythonServiceIsDiscoverableUntilItExits() {
        ExternalProgram.require("python3");
        ExternalProgram.copy("python", directory);
        ExternalProgram.run(directory, agent.environment(), "python3", "-m", "venv", "venv");
        ExternalProgram.run(directory, agent.environment(), "venv/bin/pip", "install", "-q", "-r", "requirements.txt");

        assertThat(ExternalProgram.run(directory, agent.environment(), "venv/bin/python", "service.py"))
                .endsWith("found\nvanished\n");
    }

    @Test
    void generatedClientHasEveryOperationAndUsesKeysAndServices() throws IOException {
        ExternalProgram.require("python3");
        ExternalProgram.copy("openapi", directory);
        Files.writeString(
                directory.resolve("openapi.json"),
                agent.get("/v1/praetor/openapi.json").body());
        ExternalProgram.run(directory, Map.of(), "python3", "-m", "venv", "venv");
        ExternalProgram.run(
                directory, Map.of(), "venv/bin/pip", "install", "-q", "--no-compile", "-r", "requirements.txt");
        ExternalProgram.run(
                directory,
                Map.of(),
                "venv/bin/openapi-python-client",
                "generate",
                "--path=openapi.json",
                "--config=generator.yml",
                "--meta=none",
                "--output-path=praetor_api",
                "--fail-on-warning");

        assertThat(ExternalProgram.run(directory, agent.environment(), "venv/bin/python", "client.py"))
                .endsWith("complete\nkey\nservice\nsnapshot\n");
    }
}
