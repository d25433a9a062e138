package dev.praetor.bench.scenario;

import static dev.praetor.bench.scenario.PropagationRun.mark;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.scenario.PropagationRun.Pace;
import dev.praetor.bench.subject.AgentProcess;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the ways from a change to another datacenter and to a peer. Each side is one durable server. */
final class RemoteChanges {

    private static final Pattern PEERING_TOKEN = Pattern.compile("\"PeeringToken\": ?\"([^\"]+)\"");

    private RemoteChanges() {}

    static void measure(PropagationRun run) throws IOException, InterruptedException {
        try (AgentProcess primary = AgentProcess.start(run.executable, AgentProcess.Mode.ACLS);
                AgentProcess secondary = primary.startSecondary()) {
            measureFederation(run, run.connect(primary.address()), secondary);
        }
        try (AgentProcess exporter = AgentProcess.start(run.executable, AgentProcess.Mode.PEERING);
                AgentProcess importer = AgentProcess.start(run.executable, AgentProcess.Mode.PEERING)) {
            measurePeering(run, run.connect(exporter.address()), importer);
        }
    }

    private static void measureFederation(PropagationRun run, SimpleClient primary, AgentProcess secondary)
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

    private static void measurePeering(PropagationRun run, SimpleClient exporter, AgentProcess peer)
            throws IOException {
        SimpleClient importer = run.connect(peer.address());
        PropagationRun.poll("the peering", () -> tryEstablish(exporter, importer));
        exporter.mustCall(Requests.put("/v1/config", """
            {"Kind": "exported-services", "Name": "default", "Services": [{"Name": "*", "Consumers": [{"Peer": "importer"}]}]}
            """));
        run.measure(
                "a service's watcher in a peer",
                Double.NaN,
                Pace.USUAL,
                change -> exporter.mustCall(ClusterChanges.registration("web", change)),
                List.of(run.watch(peer.address(), "/v1/health/service/web?peer=exporter")));
    }

    /** Both requests fail until the mesh CA has issued the server's certificate. */
    private static boolean tryEstablish(SimpleClient exporter, SimpleClient importer) throws IOException {
        Matcher token =
                PEERING_TOKEN.matcher(exporter.call(Requests.post("/v1/peering/token", "{\"PeerName\": \"importer\"}"))
                        .body());
        if (!token.find()) {
            return false;
        }
        String peering = "{\"PeerName\": \"exporter\", \"PeeringToken\": \"%s\"}".formatted(token.group(1));
        return importer.call(Requests.post("/v1/peering/establish", peering)).status() == 200;
    }
}
