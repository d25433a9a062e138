package dev.praetor.bench.scenario;

import static dev.praetor.bench.scenario.PropagationRun.address;
import static dev.praetor.bench.scenario.PropagationRun.mark;

import dev.praetor.bench.load.BlockingWatcher;
import dev.praetor.bench.load.Inbox;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SidecarFleet;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.scenario.PropagationRun.Pace;
import dev.praetor.bench.scenario.PropagationRun.Step;
import dev.praetor.bench.subject.DefaultCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Measures the time until a change has reached a watcher on each of three client agents. */
record ClusterChanges(PropagationRun run, DefaultCluster cluster, SimpleClient leader) {

    static final String GRPC_CONFIG = "ports { grpc = 8502 }";

    private static final int GRPC = 8502;
    private static final double BUDGET = 0.2;

    static void measure(PropagationRun run) throws IOException, InterruptedException {
        DefaultCluster cluster = run.startCluster(GRPC_CONFIG);
        run.underEachLeader(cluster, (round, leader) -> {
            ClusterChanges changes = new ClusterChanges(run, cluster, leader);
            changes.measureKey("a key's watcher", "default", "", Double.NaN);
            changes.measureKey("a key's stale watcher", "stale", "&stale", BUDGET);
            changes.measureService();
            changes.measureDns();
            changes.measureEndpoints();
            changes.measureLock("/v1/kv/lock-" + round);
        });
    }

    private void measureKey(String label, String key, String mode, double budget) throws IOException {
        String path = "/v1/kv/" + key;
        run.measure(
                label,
                budget,
                Pace.USUAL,
                change -> leader.mustCall(Requests.put(path, mark(change))),
                watchOnClients(path + "?raw" + mode));
    }

    private void measureService() throws IOException {
        run.measure(
                "a service's watcher",
                BUDGET,
                Pace.USUAL,
                change -> leader.mustCall(registration("web", change)),
                watchOnClients("/v1/health/service/web?passing"));
    }

    /** Returns the request that gives a service's only instance the mark and the address of a change. */
    static byte[] registration(String service, int change) {
        return Requests.put("/v1/catalog/register", """
            {"Node": "%1$s", "Address": "127.0.9.1", "Service": {"Service": "%1$s", "Address": "%2$s", "Port": 80, "Tags": ["%3$s"]}}
            """.formatted(service, address(change), mark(change)));
    }

    private List<Step> watchOnClients(String path) throws IOException {
        List<Step> watchers = new ArrayList<>();
        for (int client : cluster.clients()) {
            watchers.add(run.watch(cluster.http(client), path));
        }
        return watchers;
    }

    /** A check on a client agent passes and fails in turn, so this includes the agent's write to the catalog. */
    private void measureDns() throws IOException {
        SimpleClient owner = run.connect(cluster.http(cluster.clients().getFirst()));
        owner.mustCall(Requests.put("/v1/agent/service/register", "{\"Name\": \"api\", \"Check\": {\"TTL\": \"1h\"}}"));
        List<Step> resolvers = new ArrayList<>();
        for (int client : cluster.clients()) {
            resolvers.add(change -> InstanceChanges.awaitInDns(cluster.dns(client), "api", change % 2));
        }
        run.measure(
                "a check's status in DNS",
                BUDGET,
                Pace.USUAL,
                change -> owner.mustCall(
                        Requests.put("/v1/agent/check/" + (change % 2 == 0 ? "fail" : "pass") + "/service:api", "")),
                resolvers);
    }

    private void measureEndpoints() throws IOException {
        run.measure(
                "Envoy's endpoints",
                BUDGET,
                Pace.USUAL,
                change -> leader.mustCall(Requests.put("/v1/catalog/register", """
                    {"Node": "target", "Address": "127.0.9.1", "Service": {"Kind": "connect-proxy", "Service": "target-proxy",
                     "Address": "%s", "Port": 20000, "Proxy": {"DestinationServiceName": "target"}}}
                    """.formatted(address(change)))),
                startSidecars(PropagationRun::address));
    }

    /** Connects a simulated sidecar of the service {@code caller} to each client agent, with the upstream {@code target}. */
    List<Step> startSidecars(IntFunction<String> expected) throws IOException {
        List<Step> watchers = new ArrayList<>();
        for (int client : cluster.clients()) {
            cluster.call(client, Requests.put("/v1/agent/service/register", """
                {"Kind": "connect-proxy", "Name": "caller-proxy", "Port": 20000, "Proxy": {"DestinationServiceName": "caller",
                 "LocalServicePort": 8080, "Upstreams": [{"DestinationName": "target", "LocalBindPort": 9000}]}}
                """));
            Inbox responses = new Inbox(PropagationRun.TIMEOUT);
            SidecarFleet sidecar = run.own(
                    new SidecarFleet(new InetSocketAddress(cluster.http(client).getAddress(), GRPC), responses));
            sidecar.connect("client-" + client, "caller-proxy", "", List.of());
            PropagationRun.poll("a sidecar's listeners", sidecar::isReady);
            watchers.add(change -> responses.await(expected.apply(change)));
        }
        return watchers;
    }

    /** Two client agents take turns: one releases the lock, and the other sees that and acquires it. */
    private void measureLock(String path) throws IOException {
        List<SimpleClient> holders = new ArrayList<>();
        List<String> sessions = new ArrayList<>();
        List<BlockingWatcher> watchers = new ArrayList<>();
        for (int client : cluster.clients().subList(0, 2)) {
            holders.add(run.connect(cluster.http(client)));
            String created = cluster.call(client, Requests.put("/v1/session/create", ""));
            sessions.add(created.replaceAll("(?s).*\"([\\w-]{36})\".*", "$1"));
            watchers.add(run.own(new BlockingWatcher(cluster.http(client), path, "", PropagationRun.TIMEOUT)));
        }
        Step acquire = change -> {
            byte[] request = Requests.put(path + "?acquire=" + sessions.get(change % 2), "");
            if (!holders.get(change % 2).mustCall(request).body().startsWith("true")) {
                throw new IOException("the released lock could not be acquired");
            }
        };
        acquire.run(0);
        run.measure(
                "a lock's handover",
                Double.NaN,
                Pace.USUAL,
                change ->
                        watchers.get(change % 2).await(result -> result.body().contains(sessions.get(1 - change % 2))),
                change -> holders.get(1 - change % 2)
                        .mustCall(Requests.put(path + "?release=" + sessions.get(1 - change % 2), "")),
                List.of(
                        change -> watchers.get(change % 2)
                                .await(result -> !result.body().contains("\"Session\"")),
                        acquire));
    }
}
