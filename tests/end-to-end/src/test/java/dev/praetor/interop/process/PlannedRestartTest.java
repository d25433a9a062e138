package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Planned restarts of real agents. {@code RestartWindowTest} covers the window's timing and leader changes. */
@Tag("slow")
final class PlannedRestartTest {

    private static final String GOSSIPING = "with-gossip";
    private static final String BEATING = "without-gossip";
    private static final List<String> CLIENTS = List.of(GOSSIPING, BEATING);

    /** A restarted agent waits this long for a server before it fails requests. */
    private static final String LONG_HOLD = "performance { rpc_hold_timeout = \"1m\" }";

    @TempDir
    private Path directory;

    private String token = "";

    @Test
    void bothKindsOfAgentKeepTheirServicesAndLocks() throws IOException {
        Set<String> probed = ConcurrentHashMap.newKeySet();
        HttpServer application = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        application.createContext("/", exchange -> {
            probed.add(exchange.getRequestURI().getQuery());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        application.start();
        try (EnrolledCluster cluster = new EnrolledCluster(directory, AgentEnvironment.PATIENT)) {
            cluster.init("heartbeat_timeout = \"10s\"");
            token = Files.readString(cluster.file(EnrolledCluster.FIRST, "management.token"))
                    .strip();
            UnaryOperator<String> configured =
                    node -> """
                        service {
                          name = "web"
                          token = "%s"
                          check { id = "probe", http = "http://127.0.0.1:%d/?%s", interval = "1000h", timeout = "1m", status = "passing" }
                        }
                        %s
                        """.formatted(token, application.getAddress().getPort(), node, LONG_HOLD);
            cluster.join(BEATING, false, configured.apply(BEATING) + "gossip_lan { enabled = false }");
            cluster.join(GOSSIPING, false, configured.apply(GOSSIPING));
            TestAgent server = cluster.agent(EnrolledCluster.FIRST);
            CLIENTS.forEach(node -> registerAndLock(cluster.agent(node), node));
            await().until(() -> count(server, "health/service/web?passing", "\"Service\":\"web\"") == 4);

            // The second restart begins with saved results, and must change nothing.
            restart(cluster, () -> {});
            await().until(() -> count(server, "health/checks/web", "200 OK") == 2);
            String index = healthIndex(server);
            String locks = cluster.get("kv/lock/?recurse");

            restart(cluster, () -> {
                await().until(() -> count(server, "agent/members", "\"Status\":4") == 2);
                probed.clear();
            });

            await().until(() -> probed.containsAll(CLIENTS));
            for (String node : CLIENTS) {
                // This returns once the agent has synced.
                put(cluster.agent(node), "agent/check/pass/beat?note=fine", "");
            }
            assertThat(healthIndex(server)).isEqualTo(index);
            assertThat(cluster.get("kv/lock/?recurse")).contains("Session").isEqualTo(locks);
        } finally {
            application.stop(0);
        }
    }

    private void registerAndLock(TestAgent agent, String node) {
        put(agent, "agent/service/register", """
            {"ID": "web-2", "Name": "web", "Check": {"CheckID": "beat", "TTL": "1h"}}
            """);
        put(agent, "agent/check/pass/beat?note=fine", "");
        lock(agent, node);
    }

    private void lock(TestAgent agent, String node) {
        String created = await().until(
                        () -> agent.put(authorized("session/create"), ""), response -> response.statusCode() == 200)
                .body();
        assertThat(put(agent, "kv/lock/" + node + "?acquire=" + created.split("\"", -1)[3], ""))
                .contains("true");
    }

    /** Stops one agent with the command and the other with the signal, while each has a blocking query. */
    private void restart(EnrolledCluster cluster, Runnable whileDown) throws IOException {
        List<Socket> watches = new ArrayList<>();
        for (String node : CLIENTS) {
            int port = cluster.agent(node).httpPort();
            String index = cluster.agent(node)
                    .get(authorized("kv/lock/" + node))
                    .headers()
                    .firstValue("X-Consul-Index")
                    .orElseThrow();
            watches.add(send(port, authorized("kv/lock/" + node + "?wait=10m&index=" + index)));
        }
        TestAgent gossiping = cluster.agent(GOSSIPING);
        assertThat(leave(gossiping.url())).isEqualTo("The agent is stopping for a restart\n");
        cluster.agent(BEATING).signal("ALRM");
        for (Socket watch : watches) {
            assertThat(response(watch))
                    .as(cluster.agent(EnrolledCluster.FIRST)::log)
                    .startsWith("HTTP/1.1 200")
                    .contains("Connection: close", "\"Session\"");
        }
        for (String node : CLIENTS) {
            assertThat(cluster.agent(node).awaitExit()).isEqualTo(1);
            assertThat(cluster.agent(node).log()).contains("the servers keep this node healthy");
        }

        whileDown.run();

        CLIENTS.forEach(cluster::launch);
        for (String node : CLIENTS) {
            HttpResponse<String> first = await().ignoreExceptions()
                    .until(() -> cluster.agent(node).get(authorized("agent/health/service/name/web")), _ -> true);
            assertThat(first.statusCode()).as(first.body()).isEqualTo(200);
        }
    }

    @Test
    void agentThatDoesNotReturnLosesItsLock() {
        try (TestAgent server = TestAgent.dev(directory);
                TestAgent client = TestAgent.start(directory, clientOf(server))) {
            lock(client, "client");

            put(client, "praetor/restart", "");

            assertThat(client.awaitExit()).isEqualTo(1);
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> count(server, "health/state/critical", "serfHealth") == 1);
            assertThat(server.log()).contains("member is restarting");
            assertThat(server.get("/v1/kv/lock/client").body())
                    .contains("LockIndex")
                    .doesNotContain("Session");
        }
    }

    @Test
    void checksStartCriticalAfterAStopThatWasNotAnnounced() {
        try (TestAgent server = TestAgent.dev(directory)) {
            // An early probe would replace the initial status before the test could see it.
            List<String> flags =
                    clientOf(server, "-hcl=leave_on_terminate = false", "-hcl=disable_early_probes = true");
            try (TestAgent client = TestAgent.start(directory, flags)) {
                registerProbe(client);
                put(client, "agent/check/register", "{\"Name\": \"beat\", \"TTL\": \"1h\"}");
                put(client, "agent/check/pass/beat", "");
                assertThat(client.terminate()).isEqualTo(1);
            }
            try (TestAgent client = TestAgent.start(directory, flags)) {
                assertThat(client.get("/v1/agent/checks?filter=Status==passing").body())
                        .contains("beat")
                        .doesNotContain("probe");
            }
        }
    }

    @Test
    void serverSavesNoResultsIfAnotherServerCanFailItsNode() {
        Path data = directory.resolve("second");
        try (TestAgent first = TestAgent.durable(directory);
                TestAgent second = TestAgent.start(
                        directory,
                        List.of("-server", "-node=second", "-data-dir=" + data, "-retry-join=" + first.lanAddress()))) {
            registerProbe(second);
            put(second, "praetor/restart", "");
            assertThat(second.awaitExit()).isEqualTo(1);
            assertThat(data.resolve("check-results.json")).content().doesNotContain("probe");
        }
    }

    private void registerProbe(TestAgent agent) {
        put(agent, "agent/check/register", """
            {"Name": "probe", "TCP": "127.0.0.1:%d", "Interval": "1000h", "FailuresBeforeCritical": 3, "Status": "passing"}
            """.formatted(agent.httpPort()));
    }

    private List<String> clientOf(TestAgent server, String... flags) {
        List<String> all = new ArrayList<>(List.of(flags));
        all.addAll(List.of(
                "-node=client",
                "-data-dir=" + directory.resolve("client"),
                "-retry-join=" + server.lanAddress(),
                "-hcl=" + LONG_HOLD));
        return all;
    }

    @Test
    void serverExitsWithoutLeavingAndSaysThatItsNodeIsNotKept() {
        try (TestAgent server = TestAgent.durable(directory)) {
            registerProbe(server);
            assertThat(leave(server.url())).contains("Warning: The agent exits without leaving", "a server's node");

            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.log()).doesNotContain("starting leave");
            assertThat(directory.resolve("data/check-results.json"))
                    .as("the only server's results")
                    .content()
                    .contains("probe");
        }
    }

    @Test
    void inheritedSocketHoldsConnectionsDuringARestart() throws IOException {
        ExternalProgram.require("python3");
        int port = Ports.free(1).getFirst();
        Path manager = Files.writeString(
                directory.resolve("manager"),
                "#!/bin/sh\nexec python3 %s %d %s \"$@\"\n"
                        .formatted(
                                Executable.root()
                                        .resolve("tests/end-to-end/src/test/resources/integrations/hold-sockets.py"),
                                port,
                                Executable.path()));
        Files.setPosixFilePermissions(manager, PosixFilePermissions.fromString("rwx------"));
        try (TestAgent server = TestAgent.dev(directory)) {
            server.put("/v1/kv/color", "blue");
            TestAgent client = TestAgent.launch(manager.toString(), directory, clientOf(server, "-http-port=" + port));
            try {
                await().ignoreExceptions()
                        .until(() -> response(send(port, "/v1/kv/color?raw")).contains("blue"));
                ProcessHandle old = client.process().children().findFirst().orElseThrow();

                assertThat(leave("127.0.0.1:" + port)).doesNotContain("Warning");

                await().until(() -> {
                    boolean replaced = !old.isAlive();
                    assertThat(response(send(port, "/v1/kv/color?raw"))).contains("blue");
                    return replaced;
                });
            } finally {
                List<ProcessHandle> agents = client.process().children().toList();
                client.close();
                agents.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private String leave(String address) {
        return ExternalProgram.run(
                directory,
                Map.of("CONSUL_HTTP_ADDR", address, "CONSUL_HTTP_TOKEN", token),
                Executable.path(),
                "leave",
                "-restart");
    }

    /** Sends a request that asks for the connection to be closed, unless it is a blocking query. */
    private static Socket send(int port, String target) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        String close = target.contains("index=") ? "" : "Connection: close\r\n";
        socket.getOutputStream()
                .write(("GET " + target + " HTTP/1.1\r\nHost: localhost\r\n" + close + "\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String response(Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String put(TestAgent agent, String path, String body) {
        HttpResponse<String> response = agent.put(authorized(path), body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private int count(TestAgent agent, String path, String text) {
        return agent.get(authorized(path)).body().split(text, -1).length - 1;
    }

    /** A watcher of any check or of the service wakes only if this changes. */
    private String healthIndex(TestAgent server) {
        return Stream.of("health/state/any", "health/service/web")
                .map(path -> server.get(authorized(path))
                        .headers()
                        .firstValue("X-Consul-Index")
                        .orElseThrow())
                .toList()
                .toString();
    }

    private String authorized(String path) {
        return "/v1/" + path + (path.contains("?") ? "&" : "?") + "token=" + token;
    }
}
