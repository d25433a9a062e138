package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Vault fails over while another application uses all the room that it can get. Needs {@code VAULT_BINARY}. */
@Tag("slow")
@Tag("soak")
final class VaultInFullStoreTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String BINARY = System.getenv().getOrDefault("VAULT_BINARY", "");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Process> processes = new ArrayList<>();
    private String rootToken = "none";
    private String unsealKey = "";
    private int names;

    @TempDir
    private Path directory;

    private record Vault(Process process, int port) {}

    @AfterEach
    void stop() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        http.shutdownNow();
    }

    @Test
    void aStandbyThatStartsLaterTakesOverAfterACrashAndAfterAShutdown() throws IOException {
        Prerequisites.assume(!BINARY.isEmpty(), "VAULT_BINARY is not set");
        try (TestAgent agent = TestAgent.withHeap("128m", directory, List.of("-dev"))) {
            Vault first = start(agent);
            await().until(() ->
                    send(first, "POST", "sys/mounts/kv", "{\"type\": \"kv\"}").statusCode() == 204);
            assertThat(send(first, "PUT", "kv/database", "{\"password\": \"hunter2\"}")
                            .statusCode())
                    .isEqualTo(204);

            fill(agent);
            Vault second = start(agent);
            first.process().destroyForcibly().onExit().join();
            // Release the lock instead of waiting for the session's TTL and the lock delay.
            JsonNode lock =
                    JSON.readTree(agent.get("/v1/kv/vault/core/lock").body()).get(0);
            String release = "?release=" + lock.get("Session").asText() + "&flags="
                    + lock.get("Flags").asText();
            assertThat(agent.put("/v1/kv/vault/core/lock" + release, "").body()).startsWith("true");
            awaitActive(second, agent);

            fill(agent);
            Vault third = start(agent);
            second.process().destroy();
            second.process().onExit().join();
            awaitActive(third, agent);
        }
    }

    private void awaitActive(Vault vault, TestAgent agent) {
        await().untilAsserted(() -> {
            assertThat(send(vault, "GET", "sys/health", "").statusCode()).isEqualTo(200);
            assertThat(send(vault, "GET", "kv/database", "").body()).contains("hunter2");
            assertThat(JSON.readTree(agent.get("/v1/kv/vault/core/leader/?keys").body()))
                    .as("the advertisements after the cleanup")
                    .hasSize(1);
        });
    }

    /** Writes keys, fenced transactions, locks and leaked sessions, each until the store rejects them. */
    private void fill(TestAgent agent) throws IOException {
        String session = otherSession(agent);
        for (int size : new int[] {400_000, 10_000, 0}) {
            repeatUntilFull(name -> agent.put("/v1/kv/other/" + name, "x".repeat(size)));
        }
        for (int size : new int[] {4_000, 0}) {
            repeatUntilFull(name -> agent.put("/v1/txn", """
                [{"KV": {"Verb": "check-session", "Key": "other/lock", "Session": "%s"}},
                 {"KV": {"Verb": "set", "Key": "other/%d", "Value": "%s"}}]
                """.formatted(session, name, "x".repeat(size))));
        }
        for (int size : new int[] {3_000, 0}) {
            repeatUntilFull(name -> agent.put("/v1/kv/other/" + name + "?acquire=" + session, "x".repeat(size)));
        }
        repeatUntilFull(name -> agent.put("/v1/session/create", "{\"Name\": \"job-" + name + "\", \"TTL\": \"1h\"}"));
    }

    /** Returns the session that holds the other application's lock, which the first call acquires. */
    private static String otherSession(TestAgent agent) throws IOException {
        if (agent.get("/v1/kv/other/lock").statusCode() == 404) {
            String session = JSON.readTree(agent.put("/v1/session/create", "{}").body())
                    .get("ID")
                    .asText();
            agent.put("/v1/kv/other/lock?acquire=" + session, "other");
        }
        return JSON.readTree(agent.get("/v1/kv/other/lock").body())
                .at("/0/Session")
                .asText();
    }

    private void repeatUntilFull(IntFunction<HttpResponse<String>> write) {
        HttpResponse<String> response;
        do {
            response = write.apply(names++);
        } while (response.statusCode() == 200);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(507);
    }

    /** Starts and unseals a server. The first one initializes the storage. */
    private Vault start(TestAgent agent) throws IOException {
        List<Integer> ports = Ports.free(2);
        int port = ports.getFirst();
        Path config = Files.writeString(
                directory.resolve("vault-" + port + ".hcl"), """
                    disable_mlock = true
                    api_addr = "http://127.0.0.1:%1$d"
                    cluster_addr = "https://127.0.0.1:%2$d"
                    listener "tcp" { address = "127.0.0.1:%1$d", cluster_address = "127.0.0.1:%2$d", tls_disable = true }
                    storage "consul" { address = "127.0.0.1:%3$d" }
                    """.formatted(port, ports.getLast(), agent.httpPort()));
        ProcessBuilder builder = new ProcessBuilder(BINARY, "server", "-config=" + config)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("vault-" + port + ".log").toFile());
        // Otherwise Vault may start a D-Bus daemon that outlives it.
        builder.environment().put("DBUS_SESSION_BUS_ADDRESS", "/dev/null");
        Vault vault = new Vault(builder.start(), port);
        processes.add(vault.process());
        await().ignoreExceptions()
                .until(() -> send(vault, "GET", "sys/seal-status", "").statusCode() == 200);
        if (unsealKey.isEmpty()) {
            JsonNode keys =
                    JSON.readTree(send(vault, "PUT", "sys/init", "{\"secret_shares\": 1, \"secret_threshold\": 1}")
                            .body());
            unsealKey = keys.at("/keys/0").asText();
            rootToken = keys.get("root_token").asText();
        }
        assertThat(send(vault, "PUT", "sys/unseal", "{\"key\": \"" + unsealKey + "\"}")
                        .statusCode())
                .isEqualTo(200);
        return vault;
    }

    private HttpResponse<String> send(Vault vault, String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + vault.port() + "/v1/" + path))
                .header("X-Vault-Token", rootToken)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }
}
