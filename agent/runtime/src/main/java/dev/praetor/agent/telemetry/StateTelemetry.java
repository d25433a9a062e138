package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.model.operator.ServiceUsage;
import dev.praetor.server.admission.StoreUsage;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.CountUsage;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.peering.PeeringTables;
import java.util.Objects;
import java.util.function.Function;

/** The {@code state.*} gauges for the size of the state store (metrics.md section 2). Used by the collector thread. */
final class StateTelemetry {

    private final Gauge nodes;
    private final Gauge services;
    private final Gauge instances;
    private final Gauge billable;
    private final Gauge keys;
    private final Gauge peerings;
    private final Gauge size;
    private final Gauge quota;
    private final Function<String, Gauge> meshInstances;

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
        meshInstances = kind -> metrics.gauge("state.connect_instances", label, new Label("kind", kind));
    }

    void collect(StateSnapshot state, StoreUsage usage) {
        size.set((double) usage.bytes());
        quota.set((double) usage.quota());
        nodes.set(state.table(CatalogTables.NODES).rows().size());
        services.set(state.table(CatalogTables.SERVICE_NAMES).rows().size());
        instances.set(state.table(CatalogTables.SERVICES).rows().size());
        keys.set(state.table(KeyTables.KEYS).rows().size());
        peerings.set(state.table(PeeringTables.PEERINGS).rows().size());
        ServiceUsage catalog = new CountUsage().run(state).value();
        billable.set(catalog.billableServiceInstances());
        Objects.requireNonNull(catalog.connectServiceInstances())
                .forEach((kind, count) -> meshInstances.apply(kind).set(count));
    }
}
