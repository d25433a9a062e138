package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.server.admission.StoreUsage;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.peering.PeeringTables;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.tree.Cursor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The {@code state.*} gauges for the size of the state store (metrics.md section 2). Used by the collector thread. */
final class StateTelemetry {

    private static final List<String> KINDS = List.of(
            "api-gateway", "connect-native", "connect-proxy", "ingress-gateway", "mesh-gateway", "terminating-gateway");

    private final Gauge nodes;
    private final Gauge services;
    private final Gauge instances;
    private final Gauge billable;
    private final Gauge keys;
    private final Gauge peerings;
    private final Gauge size;
    private final Gauge quota;
    private final Map<String, Gauge> meshInstances = new HashMap<>();
    /** The services table's last change when it was counted. Instances are recounted only after a change. */
    private long countedChange = -1;

    private int billableCount;
    private final Map<String, Integer> meshCounts = new HashMap<>();

    StateTelemetry(Metrics metrics, String datacenter) {
        Label label = new Label("datacenter", datacenter);
        nodes = metrics.gauge("state.nodes", label);
        services = metrics.gauge("state.services", label);
        instances = metrics.gauge("state.service_instances", label);
        billable = metrics.gauge("state.billable_service_instances", label);
        keys = metrics.gauge("state.kv_entries", label);
        peerings = metrics.gauge("state.peerings", label);
        size = metrics.gauge("state.size_bytes", label);
        quota = metrics.gauge("state.quota_bytes", label);
        for (String kind : KINDS) {
            meshInstances.put(kind, metrics.gauge("state.connect_instances", label, new Label("kind", kind)));
        }
    }

    void collect(StateSnapshot state, StoreUsage usage) {
        size.set((double) usage.bytes());
        quota.set((double) usage.quota());
        nodes.set(state.table(CatalogTables.NODES).rows().size());
        services.set(state.table(CatalogTables.SERVICE_NAMES).rows().size());
        instances.set(state.table(CatalogTables.SERVICES).rows().size());
        keys.set(state.table(KeyTables.KEYS).rows().size());
        peerings.set(state.table(PeeringTables.PEERINGS).rows().size());
        long change = state.table(CatalogTables.SERVICES).lastChange();
        if (change != countedChange) {
            countedChange = change;
            countInstances(state);
        }
        billable.set(billableCount);
        meshInstances.forEach((kind, gauge) -> gauge.set(meshCounts.getOrDefault(kind, 0)));
    }

    private void countInstances(StateSnapshot state) {
        billableCount = 0;
        meshCounts.clear();
        Cursor<ServiceInstance> all = state.table(CatalogTables.SERVICES).rows().prefix(new KeyBuilder().build());
        while (all.next()) {
            ServiceInstance instance = all.value();
            String kind = instance.service().kind();
            if (!kind.isEmpty()) {
                meshCounts.merge(kind, 1, Integer::sum);
            } else if (!instance.service().service().equals("consul")) {
                billableCount++;
            }
            if (instance.service().connect().connectNative()) {
                meshCounts.merge("connect-native", 1, Integer::sum);
            }
        }
    }
}
