package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.server.module.ServerContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The gauges for other datacenters and for replication. A series disappears with its subject. Stateless. */
final class FederationTelemetry {
    private FederationTelemetry() {}

    static void collect(Metrics metrics, ServerContext server) {
        Map<List<Label>, Double> alive = new HashMap<>();
        if (!server.isPrimaryDatacenter()) {
            alive.put(
                    List.of(new Label("datacenter", server.settings().primary().name())), 0.0);
        }
        Pool wan = server.pools().wan();
        for (Member member : wan == null ? List.<Member>of() : wan.members()) {
            if (member.status() != MemberStatus.LEFT && !member.tag("dc").equals(server.datacenter())) {
                alive.merge(
                        List.of(new Label("datacenter", member.tag("dc"))),
                        member.status() == MemberStatus.ALIVE ? 1.0 : 0.0,
                        Double::sum);
            }
        }
        metrics.gaugeFamily("praetor.federation.servers").replace(alive);
        metrics.gaugeFamily("praetor.replication.failing")
                .replace(server.replication().failures().current().keySet().stream()
                        .collect(Collectors.toMap(kind -> List.of(new Label("kind", kind)), _ -> 1.0)));
    }
}
