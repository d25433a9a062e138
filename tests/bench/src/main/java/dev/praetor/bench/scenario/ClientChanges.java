package dev.praetor.bench.scenario;

import static dev.praetor.bench.scenario.PropagationRun.address;
import static dev.praetor.bench.scenario.PropagationRun.mark;

import dev.praetor.bench.load.BlockingWatcher;
import dev.praetor.bench.load.Inbox;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.scenario.PropagationRun.Pace;
import dev.praetor.bench.scenario.PropagationRun.Step;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.DefaultCluster;
import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.PraetorClient;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Measures the other ways from a change to a program in the same datacenter. It needs the Java client on the class path. */
record ClientChanges(PropagationRun run, DefaultCluster cluster, SimpleClient leader) {

    private static final String ACL_CONFIG = """
        acl {
          enabled = true
          tokens { initial_management = "%1$s", default = "%1$s" }
        }
        """.formatted("b5a1f0de-0000-4000-8000-000000000000");

    static void measure(PropagationRun run) throws IOException, InterruptedException {
        boolean praetor = AgentProcess.isPraetor(run.executable);
        DefaultCluster cluster = run.startCluster(ClusterChanges.GRPC_CONFIG, ACL_CONFIG);
        run.underEachLeader(cluster, (_, leader) -> {
            ClientChanges changes = new ClientChanges(run, cluster, leader);
            changes.measureIntentions(new ClusterChanges(run, cluster, leader).startSidecars(PropagationRun::mark));
            changes.measureJavaClient();
            if (praetor) {
                changes.measureEvents();
                changes.measureMirror();
            }
            changes.measureRevocation();
        });
    }

    private void measureIntentions(List<Step> sidecars) throws IOException {
        Step write = change -> leader.mustCall(Requests.put("/v1/config", """
            {"Kind": "service-intentions", "Name": "caller", "Sources": [{"Name": "%s", "Action": "deny"}]}
            """.formatted(mark(change))));
        run.measure("Envoy's intentions", Double.NaN, Pace.USUAL, write, sidecars);
    }

    private void measureJavaClient() throws IOException {
        List<Step> watches = new ArrayList<>();
        List<Step> balancers = new ArrayList<>();
        leader.mustCall(ClusterChanges.registration("orders", 0));
        for (int agent : cluster.clients()) {
            PraetorClient client = PraetorClient.builder().addresses(url(agent)).build();
            run.own((Closeable) client::close);
            Inbox values = new Inbox(PropagationRun.TIMEOUT);
            client.keys().watch("java").onChange(value -> values.accept(value.orElse("")));
            watches.add(change -> values.await(mark(change)));
            Balancer balancer = client.services().balancer("orders", Balancing.ROUND_ROBIN);
            balancers.add(change -> PropagationRun.poll(
                    "the balancer", () -> balancer.next().host().equals(address(change))));
        }
        run.measure("the Java client's watch", Double.NaN, Pace.SLOW, change -> put("java", change), watches);
        Step register = change -> leader.mustCall(ClusterChanges.registration("orders", change));
        run.measure("the Java client's balancer", Double.NaN, Pace.SLOW, register, balancers);
    }

    private void measureEvents() throws IOException {
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        run.own((Closeable) http::shutdownNow);
        List<Step> streams = new ArrayList<>();
        for (int agent : cluster.clients()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url(agent) + "/v1/health/service/streamed?stale"))
                    .header("Accept", "text/event-stream")
                    .build();
            Inbox lines = new Inbox(PropagationRun.TIMEOUT);
            var _ = http.sendAsync(request, HttpResponse.BodyHandlers.ofLines())
                    .thenAcceptAsync(response -> response.body().forEach(lines), Thread::startVirtualThread);
            streams.add(change -> lines.await(mark(change)));
        }
        Step register = change -> leader.mustCall(ClusterChanges.registration("streamed", change));
        run.measure("an event stream", Double.NaN, Pace.USUAL, register, streams);
    }

    private void measureMirror() throws IOException {
        Path directory = Files.createTempDirectory("praetor-bench");
        run.own((Closeable) () -> AgentProcess.deleteRecursively(directory));
        put("mirrored/file", 0);
        String agent = "-http-addr=" + url(cluster.clients().getFirst());
        Process mirror = new ProcessBuilder(run.executable, "kv", "mirror", agent, "mirrored/", directory.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        run.own((Closeable) () -> mirror.destroyForcibly().onExit().join());
        Path file = directory.resolve("current/file");
        Step read = change -> PropagationRun.poll("the mirror's file", () -> hasValue(file, mark(change)));
        run.measure("a mirror's file", Double.NaN, Pace.USUAL, change -> put("mirrored/file", change), List.of(read));
    }

    private static boolean hasValue(Path file, String value) throws IOException {
        try {
            return Files.readString(file).equals(value);
        } catch (NoSuchFileException switchedMeanwhile) {
            return false;
        }
    }

    /** Deletes the token of a service's watchers, and waits until they are denied. */
    private void measureRevocation() throws IOException {
        List<BlockingWatcher> watchers = new ArrayList<>();
        Step prepare = change -> {
            String secret = UUID.randomUUID().toString();
            leader.mustCall(Requests.put(
                    "/v1/acl/token",
                    "{\"AccessorID\": \"%s\", \"SecretID\": \"%s\"}".formatted(accessor(change), secret)));
            byte[] self = Requests.withToken(Requests.get("/v1/acl/token/self?stale"), secret);
            for (int server : cluster.running()) {
                try (SimpleClient client = new SimpleClient(cluster.http(server), PropagationRun.TIMEOUT)) {
                    PropagationRun.poll("a new token", () -> client.call(self).status() == 200);
                }
            }
            for (int agent : cluster.clients()) {
                watchers.add(new BlockingWatcher(
                        cluster.http(agent), "/v1/health/service/orders", secret, PropagationRun.TIMEOUT));
            }
        };
        Step denied = _ -> {
            while (!watchers.isEmpty()) {
                try (BlockingWatcher watcher = watchers.removeLast()) {
                    watcher.await(result -> result.body().contains("ACL not found"));
                }
            }
        };
        Step delete = change -> leader.mustCall(Requests.delete("/v1/acl/token/" + accessor(change)));
        run.measure("a revoked token's watcher", Double.NaN, Pace.SLOW, prepare, delete, List.of(denied));
    }

    private static UUID accessor(int change) {
        return new UUID(1, change);
    }

    private void put(String key, int change) throws IOException {
        leader.mustCall(Requests.put("/v1/kv/" + key, mark(change)));
    }

    private String url(int agent) {
        InetSocketAddress address = cluster.http(agent);
        return "http://" + address.getHostString() + ":" + address.getPort();
    }
}
