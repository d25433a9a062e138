package dev.praetor.state.catalog;

import dev.praetor.model.operator.ServiceUsage;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts catalog usage. Billable instances exclude mesh components and the servers' own service (http-api.md row 118).
 */
public record CountUsage() implements Query<ServiceUsage> {

    private static final List<String> GATEWAY_KINDS =
            List.of("api-gateway", "ingress-gateway", "mesh-gateway", "terminating-gateway");

    @Override
    public Indexed<ServiceUsage> run(StateSnapshot snapshot) {
        SortedMap<String, Integer> mesh = new TreeMap<>();
        TableVersion<ServiceInstance> instances = snapshot.table(CatalogTables.SERVICES);
        mesh.put(CatalogTables.SIDECAR, instances.count(CatalogTables.SIDECAR_COUNT));
        mesh.put("connect-native", instances.count(CatalogTables.NATIVE_COUNT));
        GATEWAY_KINDS.forEach(kind -> mesh.put(kind, 0));
        for (ServiceInstance gateway : CatalogReads.gateways(snapshot)) {
            mesh.computeIfPresent(gateway.service().kind(), (_, count) -> count + 1);
        }
        return snapshot.indexed(
                Math.max(
                        snapshot.table(CatalogTables.NODES).lastChange(),
                        snapshot.table(CatalogTables.SERVICES).lastChange()),
                new ServiceUsage(
                        snapshot.table(CatalogTables.SERVICE_NAMES).rows().size(),
                        snapshot.table(CatalogTables.SERVICES).rows().size(),
                        mesh,
                        instances.count(CatalogTables.BILLABLE_COUNT),
                        snapshot.table(CatalogTables.NODES).rows().size()));
    }

    @Override
    public Interest interest() {
        return new Interest.AnyOf(
                List.of(CatalogTables.NODES.interest(Scope.LOCAL), CatalogTables.SERVICES.interest(Scope.LOCAL)));
    }
}
