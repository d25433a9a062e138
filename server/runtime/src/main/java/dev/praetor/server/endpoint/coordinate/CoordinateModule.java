package dev.praetor.server.endpoint.coordinate;

import dev.praetor.protocol.CoordinateMethods;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** Network coordinates. */
public final class CoordinateModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        CoordinateUpdates updates = new CoordinateUpdates(
                context.consensus(),
                context.timers(),
                context.settings().timings().coordinatePeriod());
        registry.method(CoordinateMethods.UPDATE, new CoordinateUpdate(updates));
        registry.method(CoordinateMethods.LIST_DATACENTERS, new CoordinateListDatacenters(context.pools()));
        registry.method(CoordinateMethods.LIST_NODES, new CoordinateListNodes(context.watches()));
        registry.method(CoordinateMethods.NODE, new CoordinateNode(context.watches()));
    }
}
