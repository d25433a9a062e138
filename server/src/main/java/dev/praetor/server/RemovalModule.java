package dev.praetor.server;

import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.removal.CatalogRemovalDone;
import dev.praetor.server.endpoint.removal.CatalogRemove;
import dev.praetor.server.endpoint.removal.RemovalTools;
import dev.praetor.server.leader.RemovalReaper;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.route.CatalogMethods;

/** Permanent removal of nodes and service instances. */
final class RemovalModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Proposals proposals = context.proposals();
        registry.method(
                CatalogMethods.REMOVE,
                new CatalogRemove(new RemovalTools(
                        proposals, context.pools(), context.events(), context.clock(), context.datacenter())));
        registry.method(CatalogMethods.REMOVAL_DONE, new CatalogRemovalDone(proposals, context.datacenter()));
        registry.leaderTask(
                "removal_reaper",
                executor -> new RemovalReaper(
                        context.datacenter(), context.consensus(), context.clock(), context.timers(), executor));
    }
}
