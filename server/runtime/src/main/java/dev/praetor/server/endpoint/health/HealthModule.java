package dev.praetor.server.endpoint.health;

import dev.praetor.protocol.HealthMethods;
import dev.praetor.server.endpoint.DistanceSorter;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.watch.Watches;

/** Health queries. */
public final class HealthModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Watches watches = context.watches();
        DistanceSorter sorter = new DistanceSorter(context.consensus(), context.datacenter());
        registry.method(HealthMethods.SERVICE_NODES, new HealthServiceNodes(watches, sorter));
        registry.method(HealthMethods.ALL, new AllHealth(watches));
        registry.method(HealthMethods.SERVICE_CHECKS, new HealthServiceChecks(watches, sorter));
        registry.method(HealthMethods.NODE_CHECKS, new HealthNodeChecks(watches, context.proposals()));
        registry.method(HealthMethods.CHECKS_IN_STATE, new HealthChecksInState(watches, sorter));
    }
}
