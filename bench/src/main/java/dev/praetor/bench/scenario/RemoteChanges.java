package dev.praetor.bench.scenario;

import static dev.praetor.bench.scenario.PropagationRun.mark;

import dev.praetor.bench.load.Https;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.scenario.PropagationRun.Pace;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/** Measures the ways from a change to another datacenter and to a peer. Each side is one durable server. */
final class RemoteChanges {

    private RemoteChanges() {}

    static void measure(PropagationRun run) throws IOException, InterruptedException {
        try (AgentProcess primary = AgentProcess.start(run.executable, true, Https.Access.NONE, true)) {
            measureFederation(
                    run,
                    run.connect(primary.address()),
                    primary.joinedDatacenter().orElseThrow());
        }
        try (AgentProcess exporter = AgentProcess.startWithPeering(run.executable, true)) {
            measurePeering(
                    run,
                    run.connect(exporter.address()),
                    exporter.otherCluster().orElseThrow());
        }
    }

    private static void measureFederation(PropagationRun run, SimpleClient primary, Target secondary)
            throws IOException {
        SimpleClient replica = run.connect(secondary.address());
        String service = "/v1/health/service/web?dc=dc1";
        PropagationRun.poll(
                "the datacenters to join",
                () -> replica.call(Requests.get(service)).status() == 200
                        && replica.call(Requests.get("/v1/acl/token/self")).status() == 200);
        run.measure(
                "a service's watcher in another datacenter",
                Double.NaN,
                Pace.USUAL,
                change -> primary.mustCall(ClusterChanges.registration("web", change)),
                List.of(run.watch(secondary.address(), service)));

        String token = "/v1/acl/token/" + new UUID(1, 1);
        primary.mustCall(Requests.put("/v1/acl/token", "{\"AccessorID\": \"" + new UUID(1, 1) + "\"}"));
        run.measure(
                "a replicated token",
                Double.NaN,
                Pace.SLOW,
                change -> primary.mustCall(Requests.put(token, "{\"Description\": \"" + mark(change) + "\"}")),
                List.of(run.watch(secondary.address(), "/v1/acl/tokens")));
        run.measure(
                "a replicated config entry",
                Double.NaN,
                Pace.SLOW,
                change -> primary.mustCall(Requests.put("/v1/config", """
                    {"Kind": "service-defaults", "Name": "web", "Meta": {"change": "%s"}}
                    """.formatted(mark(change)))),
                List.of(run.watch(secondary.address(), "/v1/config/service-defaults")));
    }

    private static void measurePeering(PropagationRun run, SimpleClient exporter, Target peer) throws IOException {
        SimpleClient importer = run.connect(peer.address());
        PropagationRun.poll("the peering", () -> Peering.tryEstablish(exporter, importer));
        Peering.exportAll(exporter);
        run.measure(
                "a service's watcher in a peer",
                Double.NaN,
                Pace.USUAL,
                change -> exporter.mustCall(ClusterChanges.registration("web", change)),
                List.of(run.watch(peer.address(), "/v1/health/service/web?peer=exporter")));
    }
}
