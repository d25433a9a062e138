package dev.praetor.interop.fault.workload;

import static dev.praetor.interop.fault.workload.Senders.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.HeldLock;
import dev.praetor.client.Instance;
import dev.praetor.client.Lookup;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Watch;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.interop.fault.workload.Senders.Entrance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Runs the Java client, the {@code lock} and {@code watch} commands and Envoy against client agents. Owned by the fault thread. */
public record ProgramsWorkload(Senders senders, Cluster cluster, Path directory) {
    public void startJavaClient(ServerProcess agent) {
        PraetorClient client = PraetorClient.builder()
                .addresses(agent.url())
                .timeout(Senders.TIMEOUT)
                .build();
        senders.onClose(client::close);
        HeldLock lock = client.locks().tryAcquire("java/lock", Senders.TIMEOUT).orElseThrow();
        Watch<Optional<String>> key = client.keys().watch("java/key");
        senders.start(Entrance.of(agent), "Java client", (_, round) -> {
            String value = "round-" + round;
            client.keys().put("java/key", value);
            assertThat(client.keys().get("java/key")).contains(value);
            Senders.awaitText(value, () -> key.current().orElse(""));
            assertThat(lock.isHeld()).as("the lock is held").isTrue();
        });
        Watch<List<Instance>> service = client.services().watch(Lookup.service("java-watch"));
        MovingService.follow(
                senders, agent, "java-watch", () -> service.current().toString());
    }

    public void startWatchCommand(ServerProcess agent) throws IOException {
        Path result = directory.resolve("watched.json");
        start(
                agent,
                "watch",
                Executable.path(),
                "watch",
                "-type=service",
                "-service=watch-command",
                "cat >'" + result + "'");
        await().until(() -> Files.exists(result));
        MovingService.follow(senders, agent, "watch-command", () -> Files.readString(result));
    }

    /** The command stops its job if it cannot renew its session, so a job that keeps responding shows that it can. */
    public void startLockCommand(ServerProcess agent) throws IOException {
        Process command = start(agent, "lock", Executable.path(), "lock", "-pass-stdin", "held", "echo started; cat");
        Callable<String> output = () -> Files.readString(directory.resolve("lock.log"));
        await().until(output, text -> text.contains("started"));
        senders.start(Entrance.of(agent), "lock command", (http, round) -> {
            String line = "round-" + round + "\n";
            command.outputWriter(StandardCharsets.UTF_8).append(line).flush();
            Senders.awaitText(line, output);
            assertThat(ok(http.get("/v1/kv/held/.lock"))).contains("\"Session\"");
        });
    }

    /** Acquires and releases another lock. A process costs too much to do this in every round. */
    public void runLockCommand(ServerProcess agent) {
        assertThat(ExternalProgram.run(
                        directory,
                        Map.of("CONSUL_HTTP_ADDR", agent.url()),
                        Executable.path(),
                        "lock",
                        "once",
                        "echo ran"))
                .contains("ran");
    }

    /**
     * Starts a sidecar that is its own upstream, and whose application is Envoy's admin API. So one process shows that new
     * connections pass through the mesh, and their responses list the endpoints that Envoy has received.
     */
    public void startEnvoy(ServerProcess agent, String binary, String token) throws IOException {
        Path socket = directory.resolve("mesh.sock");
        HttpConnection setup = senders.connect(agent);
        ok(setup.put("/v1/connect/intentions/exact?source=admin&destination=admin", "{\"Action\": \"allow\"}"));
        ok(setup.put("/v1/agent/service/register", """
            {"Kind": "connect-proxy", "Name": "sidecar", "Port": 21000,
             "Proxy": {"DestinationServiceName": "admin", "LocalServicePort": 19000, "Upstreams": [
               {"DestinationName": "admin", "LocalBindSocketPath": "%s"},
               {"DestinationName": "envoy-upstream", "LocalBindPort": 9000}]}}
            """.formatted(socket)));
        start(
                agent,
                "envoy",
                Executable.path(),
                "connect",
                "envoy",
                "-proxy-id=sidecar",
                "-token=" + token,
                "-grpc-addr=127.0.0.1:8502",
                "-admin-bind=127.0.0.1:19000",
                "-envoy-binary=" + binary,
                "-ignore-envoy-compatibility",
                "--",
                "--concurrency",
                "1");
        Callable<HttpResponse> clusters = () -> {
            try (HttpConnection mesh = cluster.connect(socket, Senders.TIMEOUT)) {
                return mesh.get("/clusters");
            }
        };
        Senders.retry(clusters);
        MovingService.follow(senders, agent, "envoy-upstream", () -> ok(clusters.call()));
    }

    private Process start(ServerProcess agent, String name, String... command) throws IOException {
        Process process = agent.program(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
        senders.onClose(() -> {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        });
        return process;
    }
}
