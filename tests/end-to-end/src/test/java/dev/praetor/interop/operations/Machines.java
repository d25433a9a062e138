package dev.praetor.interop.operations;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.DnsLookup;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The agents' processes and files. Owned by the test thread, except that {@link #api} is thread-safe. */
final class Machines implements AutoCloseable {

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, Api> apis = new ConcurrentHashMap<>();
    private final List<Integer> dnsPorts = Ports.free(Model.NODES.size());
    private final EnrolledCluster cluster;

    Machines(Path directory) {
        cluster = new EnrolledCluster(directory, AgentEnvironment.NO_PERIODIC_SYNC);
    }

    void start(List<Integer> exposedPorts) throws IOException {
        for (String node : Model.NODES) {
            Map<String, Integer> ports = Map.of(
                    "dns",
                    dns(node).port(),
                    "expose_min_port",
                    exposedPorts.getFirst(),
                    "expose_max_port",
                    exposedPorts.getLast());
            Files.createDirectories(file(node, ""));
            Files.write(file(node, "ports.json"), Api.encode(Map.of("ports", ports)));
            // The long suspicion timeout keeps a busy machine from failing a node that no step has touched.
            String settings = """
                data_dir = "%s"
                gossip_lan { enabled = %b, suspicion_mult = 30 }
                """.formatted(file(node, "data"), !node.equals(Model.HEARTBEAT_CLIENT));
            cluster.setHostName(node, node);
            if (node.equals(Model.SERVER)) {
                cluster.init(settings);
                cluster.run("setup", "dns");
            } else {
                cluster.join(node, false, settings);
            }
            connect(node);
        }
    }

    void restart(Step step) {
        String node = step.node();
        TestAgent agent = cluster.agent(node);
        switch (step.kind()) {
            case PLANNED_RESTART -> {
                api(node).put("praetor/restart");
                agent.awaitExit();
            }
            case KILL -> agent.kill();
            default -> {
                agent.terminate();
                if (!node.equals(Model.SERVER)) {
                    await(node + " leaves the catalog")
                            .until(() ->
                                    api(Model.SERVER).get("health/node/" + node).isEmpty());
                }
            }
        }
        if (step.kind() == Kind.CHANGE_HOST_NAME) {
            cluster.setHostName(node, step.get("name"));
        }
        cluster.start(node);
        connect(node);
    }

    private void connect(String node) {
        apis.put(node, new Api(client, cluster.agent(node).url(), cluster.managementToken()));
    }

    /** Returns the API of a node's current process, with the management token. */
    Api api(String node) {
        return requireNonNull(apis.get(node));
    }

    DnsLookup dns(String node) {
        return new DnsLookup(dnsPorts.get(Model.NODES.indexOf(node)));
    }

    /** Returns a file in a node's configuration directory. */
    Path file(String node, String name) {
        return cluster.file(node, name);
    }

    @Override
    public void close() {
        cluster.close();
        client.shutdownNow();
    }
}
