package dev.praetor.interop.fault.workload;

import dev.praetor.base.json.JsonTree;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Takes cluster-owned instances through their life cycle, with each request to a random server. An instance stops at a
 * random stage, and must be in that stage at the end of the run. Owned by its thread.
 */
final class AgentlessClient implements Client {

    private static final String GONE = "deregistered";

    private record Stage(String path, String body, String status) {}

    private final Connections connections;
    private final SplittableRandom random;
    private final Tally tally;

    /** The possible statuses of each instance: the last acknowledged one, and that of a later failed request. */
    private final Map<String, List<String>> expected = new HashMap<>();

    AgentlessClient(ClientRoute route, SplittableRandom random, Tally tally) {
        this.connections = new Connections(route);
        this.random = random;
        this.tally = tally;
    }

    /** The TTL outlasts any run, so only an election or a clock jump that is mishandled can expire it. */
    private static List<Stage> stages(String id) {
        String definition = """
            {"ID": "%s", "Name": "leased", "Address": "192.0.2.1",
             "Check": {"TTL": "24h", "Status": "warning", "DeregisterCriticalServiceAfter": "5s"}}
            """.formatted(id);
        return List.of(
                new Stage("service/register", definition, "warning"),
                new Stage("check/pass/service:" + id, "", "passing"),
                new Stage("service/deregister/" + id, "", GONE));
    }

    @Override
    public boolean step() {
        String id = "leased-" + expected.size();
        String status = GONE;
        for (Stage stage : stages(id).subList(0, random.nextInt(1, 4))) {
            expected.put(id, List.of(status, stage.status()));
            if (!send(stage)) {
                return false;
            }
            status = stage.status();
            expected.put(id, List.of(status));
        }
        return true;
    }

    private boolean send(Stage stage) {
        try {
            HttpResponse response = connections.any(random).put("/v1/agent/" + stage.path(), stage.body());
            tally.count("Agentless " + response.status());
            return response.ok();
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** Describes the instances that have a wrong status, or returns null if the server does not respond. */
    @Nullable
    List<String> violations() {
        HttpConnection connection = connections.any(random);
        if (!(Outcome.of(() -> connection.get("/v1/health/node/agentless?consistent"))
                instanceof Outcome.Answered(HttpResponse response))) {
            return null;
        }
        Map<Object, Object> stored = new HashMap<>();
        for (Object row : (List<?>) JsonTree.parse(response.body().getBytes(StandardCharsets.UTF_8))) {
            Map<?, ?> check = (Map<?, ?>) row;
            stored.put(check.get("ServiceID"), check.get("Status"));
        }
        List<String> violations = new ArrayList<>();
        expected.forEach((id, statuses) -> {
            String status = (String) stored.getOrDefault(id, GONE);
            if (!statuses.contains(status)) {
                violations.add("cluster-owned instance " + id + " is " + status + ", expected one of " + statuses);
            }
        });
        return violations;
    }

    @Override
    public void close() {
        connections.close();
    }
}
