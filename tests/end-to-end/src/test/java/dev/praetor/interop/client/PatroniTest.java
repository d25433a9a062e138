package dev.praetor.interop.client;

import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.PatroniNode;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Patroni manages two PostgreSQL servers with sessions and KV entries, and clients find the primary through DNS. */
@Tag("slow")
@Tag("soak")
class PatroniTest {

    @TempDir
    Path directory;

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Process> nodes = new ArrayList<>();

    private static ConditionFactory withRetries() {
        return await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptions();
    }

    @Test
    void primaryDnsNameFollowsSwitchoverAndFailover() throws Exception {
        ExternalProgram.require("patroni");
        ExternalProgram.require("dig");
        List<Integer> ports = Ports.free(5);
        int dns = ports.getFirst();
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-dns-port", Integer.toString(dns)))) {
            PatroniNode first = new PatroniNode("first", ports.get(1), ports.get(2));
            PatroniNode second = new PatroniNode("second", ports.get(3), ports.get(4));
            start(first, agent);
            withRetries().until(() -> status(first, "primary") == 200);
            start(second, agent);
            withRetries()
                    .until(() -> portsOf("master", dns).equals(Integer.toString(first.port()))
                            && portsOf("replica", dns).equals(Integer.toString(second.port())));
            withRetries().until(() -> switchover(first, second) == 200);
            withRetries()
                    .until(() -> portsOf("master", dns).equals(Integer.toString(second.port()))
                            && portsOf("replica", dns).equals(Integer.toString(first.port())));
            crash(second, nodes.getLast());
            withRetries().until(() -> portsOf("master", dns).equals(Integer.toString(first.port())));
        } finally {
            stop();
        }
    }

    private void start(PatroniNode node, TestAgent agent) throws IOException {
        String settings = """
            scope: batman
            consul: {host: "127.0.0.1:%d", register_service: true}
            """.formatted(agent.httpPort());
        nodes.add(node.start(directory, settings, "{ttl: 20, loop_wait: 1, retry_timeout: 3}"));
    }

    /** Simulates a machine failure by killing Patroni and then the postmaster, whose child processes exit with it. */
    private void crash(PatroniNode node, Process patroni) throws IOException, InterruptedException {
        patroni.destroyForcibly().waitFor();
        String id = Files.readAllLines(directory.resolve(node.name() + "/data/postmaster.pid"))
                .getFirst();
        ProcessHandle.of(Long.parseLong(id)).orElseThrow().destroyForcibly();
    }

    private int status(PatroniNode node, String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(control(node, path)));
    }

    private int switchover(PatroniNode from, PatroniNode to) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(control(from, "switchover"))
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"leader\":\"%s\",\"candidate\":\"%s\"}".formatted(from.name(), to.name()))));
    }

    private static URI control(PatroniNode node, String path) {
        return URI.create("http://127.0.0.1:" + node.control() + "/" + path);
    }

    private int send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    /** Returns the ports in the SRV records for a role, one per line. */
    private String portsOf(String role, int dns) {
        String response = ExternalProgram.run(
                directory,
                Map.of(),
                "dig",
                "@127.0.0.1",
                "-p",
                Integer.toString(dns),
                "+short",
                role + ".batman.service.consul",
                "SRV");
        return String.join(
                "\n", response.lines().map(line -> line.split(" ", -1)[2]).toList());
    }

    /** Stops Patroni, which shuts down PostgreSQL before it exits. */
    @AfterEach
    void stop() throws InterruptedException {
        nodes.forEach(Process::destroy);
        for (Process node : nodes) {
            if (!node.waitFor(30, TimeUnit.SECONDS)) {
                node.destroyForcibly().waitFor();
            }
        }
        nodes.clear();
    }
}
