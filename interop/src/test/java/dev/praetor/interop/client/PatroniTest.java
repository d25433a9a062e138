package dev.praetor.interop.client;

import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Postgres;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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
class PatroniTest {

    private static final String OWNER = "postgres";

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
        Path binDirectory = Postgres.binDirectory();
        List<Integer> ports = Ports.free(5);
        int dns = ports.getFirst();
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-dns-port", Integer.toString(dns)))) {
            Node first = new Node("first", ports.get(1), ports.get(2));
            Node second = new Node("second", ports.get(3), ports.get(4));
            start(first, agent, binDirectory);
            withRetries().until(() -> status(first, "primary") == 200);
            start(second, agent, binDirectory);
            withRetries()
                    .until(() -> portsOf("master", dns).equals(first.text())
                            && portsOf("replica", dns).equals(second.text()));
            withRetries().until(() -> switchover(first, second) == 200);
            withRetries()
                    .until(() -> portsOf("master", dns).equals(second.text())
                            && portsOf("replica", dns).equals(first.text()));
            crash(second, nodes.getLast());
            withRetries().until(() -> portsOf("master", dns).equals(first.text()));
        } finally {
            stop();
        }
    }

    /** A PostgreSQL server and its Patroni process. */
    private record Node(String name, int port, int control) {

        /** Returns the port as {@code dig} prints it. */
        String text() {
            return Integer.toString(port);
        }
    }

    private void start(Node node, TestAgent agent, Path binDirectory) throws IOException {
        Path home = Files.createDirectory(directory.resolve(node.name()));
        Path configuration = Files.writeString(directory.resolve(node.name() + ".yml"), """
            scope: batman
            name: %1$s
            restapi: {listen: "127.0.0.1:%3$d", connect_address: "127.0.0.1:%3$d"}
            consul: {host: "127.0.0.1:%4$d", register_service: true}
            bootstrap:
              dcs: {ttl: 20, loop_wait: 1, retry_timeout: 3}
              initdb: [{encoding: UTF8}, {locale: C}, no-sync]
            postgresql:
              listen: "127.0.0.1:%2$d"
              connect_address: "127.0.0.1:%2$d"
              data_dir: %5$s/data
              bin_dir: %6$s
              pgpass: %5$s/pass
              parameters: {unix_socket_directories: "", fsync: "off", shared_buffers: 16MB}
              pg_hba: ["host all all 127.0.0.0/8 trust", "host replication all 127.0.0.0/8 trust"]
              authentication: {superuser: {username: postgres}, replication: {username: copier}}
            """.formatted(
                        node.name(), node.port(), node.control(), agent.httpPort(), home, binDirectory));
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            // PostgreSQL refuses to run as root.
            command.addAll(List.of("setpriv", "--reuid=" + OWNER, "--regid=" + OWNER, "--clear-groups"));
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.setOwner(
                    home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(OWNER));
        }
        command.addAll(List.of("patroni", configuration.toString()));
        nodes.add(new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(node.name() + ".log").toFile())
                .start());
    }

    /** Simulates a machine failure by killing Patroni and then the postmaster, whose child processes exit with it. */
    private void crash(Node node, Process patroni) throws IOException, InterruptedException {
        patroni.destroyForcibly().waitFor();
        String id = Files.readAllLines(directory.resolve(node.name() + "/data/postmaster.pid"))
                .getFirst();
        ProcessHandle.of(Long.parseLong(id)).orElseThrow().destroyForcibly();
    }

    private int status(Node node, String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(control(node, path)));
    }

    private int switchover(Node from, Node to) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(control(from, "switchover"))
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"leader\":\"%s\",\"candidate\":\"%s\"}".formatted(from.name(), to.name()))));
    }

    private static URI control(Node node, String path) {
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
