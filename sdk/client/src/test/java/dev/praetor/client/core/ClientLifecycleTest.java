package dev.praetor.client.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.EndedException;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorClient.Status;
import dev.praetor.client.http.ScriptedServer;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests that closed clients leak no threads, and the status of an unreachable cluster. */
final class ClientLifecycleTest {

    /** The threads stop on close from Java 21 on. On older versions they stop at the next garbage collection. */
    private static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("praetor-client") || name.startsWith("HttpClient"))
                .collect(Collectors.toSet());
    }

    @Test
    @DisplayName("Closing 100 clients with active watches leaks no threads")
    void closedClientsLeakNoThreads() throws InterruptedException {
        try (ScriptedServer server = new ScriptedServer()) {
            for (int i = 0; i < 100; i++) {
                PraetorClient client =
                        PraetorClient.builder().addresses(server.url()).build();
                client.keys().watch("a").onChange(value -> {});
                server.next().respond(404, 1, "");
                client.close();
            }
        }
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            System.gc();
            assertThat(threads()).isEmpty();
        });
    }

    @Test
    @DisplayName("status() never throws, even if no agent responds")
    void statusNeverThrows() {
        String unreachableUrl;
        try (ScriptedServer server = new ScriptedServer()) {
            unreachableUrl = server.url();
        }
        PraetorClient client = PraetorClient.builder().addresses(unreachableUrl).build();
        Status status = client.status();
        assertThat(status.reachable()).isFalse();
        assertThat(status.address()).isEqualTo(unreachableUrl);
        assertThat(status.leader()).isEmpty();
        client.close();
        assertThat(client.status().reachable()).isFalse();
    }

    @Test
    void watchOfAClosedClientDoesNotBlock() {
        PraetorClient client;
        try (ScriptedServer server = new ScriptedServer()) {
            client = PraetorClient.builder().addresses(server.url()).build();
        }
        client.close();

        assertThatThrownBy(() -> client.configuration("a").get("b", 1)).isInstanceOf(EndedException.class);
    }
}
