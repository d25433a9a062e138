package dev.praetor.server.endpoint.maintenance;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** Remote maintenance. */
public record MaintenanceModule(MaintenanceOrders orders, ServerResults results) implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        CatalogMaintenanceSet set = new CatalogMaintenanceSet(context, orders, results);
        registry.method(CatalogMethods.MAINTENANCE_SET, set);
        registry.method(CatalogMethods.MAINTENANCE_SET_GUARDED, set);
        registry.method(CatalogMethods.MAINTENANCE_UPDATE, (update, permissions) -> {
            new StoredPermissions(permissions, context.proposals().state())
                    .requireOnNode(Resource.NODE, Access.WRITE, update.node());
            return orders.update(update).map(Responses::unshared);
        });
        registry.leaderTask("maintenance_orders", _ -> orders);
    }
}
