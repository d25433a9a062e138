package dev.praetor.state.catalog;

import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import java.util.ArrayList;
import java.util.List;

/** Lists the instances with a given service address, sorted by node and ID. An empty address matches none. */
public record ListInstancesAtAddress(Scope scope, String address) implements Query<List<ServiceNode>> {

    @Override
    public Indexed<List<ServiceNode>> run(StateSnapshot snapshot) {
        TableVersion<ServiceInstance> services = snapshot.table(CatalogTables.SERVICES);
        List<ServiceNode> found = new ArrayList<>();
        byte[] prefix = CatalogTables.addressKey(scope, address).build();
        services.rows(CatalogTables.SERVICES_BY_ADDRESS).prefix(prefix).toList().forEach(instance -> {
            if (instance.service().address().equals(address)) {
                found.add(Instances.withNode(snapshot, scope, instance));
            }
        });
        long nodes = snapshot.table(CatalogTables.NODES).lastChange(scope);
        return snapshot.indexed(Math.max(services.lastChange(scope), nodes), found);
    }

    @Override
    public Interest interest() {
        return new Interest.AnyOf(List.of(CatalogTables.SERVICES.interest(scope), CatalogTables.NODES.interest(scope)));
    }
}
