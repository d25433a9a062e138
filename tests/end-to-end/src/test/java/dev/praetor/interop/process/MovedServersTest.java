package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that servers that restart with their data at new addresses keep their membership, because Raft identifies them
 * by node ID.
 */
@Tag("slow")
@Tag("soak")
final class MovedServersTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final List<String> NAMES = List.of("a", "b", "c");

    @TempDir
    private Path directory;

    private final List<Integer> ports = Ports.free(3);
    private final List<TestAgent> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(TestAgent::close);
    }

    private static String address(int first, int number) {
        return "127.0.0." + (first + number);
    }

    /** Starts the servers at consecutive addresses beginning with {@code first}. */
    private void start(int first) {
        for (int number = 0; number < NAMES.size(); number++) {
            running.add(launch(NAMES.get(number), address(first, number), first));
        }
        running.forEach(TestAgent::awaitLeader);
    }

    /** Starts a server that joins the servers whose addresses begin with {@code first}. */
    private TestAgent launch(String name, String address, int first) {
        return TestAgent.launch(
                Executable.path(),
                directory,
                List.of(
                        "-server",
                        "-bootstrap-expect=3",
                        "-node=" + name,
                        "-data-dir=" + directory.resolve(name),
                        "-bind=" + address,
                        "-server-port=" + ports.get(0),
                        "-serf-lan-port=" + ports.get(1),
                        "-serf-wan-port=" + ports.get(2),
                        "-retry-join=" + address(first, 0) + ":" + ports.get(1),
                        "-retry-join=" + address(first, 1) + ":" + ports.get(1)));
    }

    private List<String> addresses(int first) {
        List<String> expected = new ArrayList<>();
        for (int number = 0; number < NAMES.size(); number++) {
            expected.add("\"Address\":\"" + address(first, number) + ":" + ports.getFirst() + "\"");
        }
        return expected;
    }

    private static String raft(TestAgent server) {
        return server.get("/v1/operator/raft/configuration").body();
    }

    private static boolean acceptsWrite(TestAgent server, String key) {
        return server.put("/v1/kv/" + key, "v").body().strip().equals("true");
    }

    private static int health(TestAgent server) {
        return server.get("/v1/operator/autopilot/health").statusCode();
    }

    @Test
    void oneServerChangesItsAddressWithoutAnOutage() {
        start(61);
        TestAgent first = running.getFirst();
        await().atMost(LIMIT).until(() -> health(first) == 200);
        running.removeLast().kill();
        assertThat(health(first)).as("with one server down").isEqualTo(429);
        running.add(launch("c", address(61, 9), 61));
        await().atMost(LIMIT).until(() -> health(first) == 200);
        // The leader updates the Raft address independently of autopilot's health check.
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(raft(first))
                        .contains("\"Address\":\"" + address(61, 9) + ":" + ports.getFirst() + "\"")
                        .doesNotContain("\"Voter\":false"));
    }

    @Test
    void allServersRestartAtNewAddressesAndElectALeader() {
        start(41);
        await().atMost(LIMIT).until(() -> acceptsWrite(running.getFirst(), "before"));
        assertThat(raft(running.getFirst())).contains(addresses(41));
        running.forEach(TestAgent::kill);
        running.clear();
        start(51);
        for (TestAgent server : running) {
            await().atMost(LIMIT)
                    .untilAsserted(() ->
                            assertThat(raft(server)).contains(addresses(51)).doesNotContain("\"Voter\":false"));
        }
        assertThat(running.getLast().get("/v1/kv/before?consistent").statusCode())
                .isEqualTo(200);
        running.getFirst().kill();
        TestAgent other = running.getLast();
        await().atMost(LIMIT).ignoreExceptions().until(() -> acceptsWrite(other, "after"));
    }
}
