package dev.praetor.server.endpoint.removal;

import dev.praetor.protocol.CatalogMethods;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.join.QuorumGuard;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** Permanent removal of nodes and service instances. */
public final class RemovalModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Proposals proposals = context.proposals();
        registry.method(
                CatalogMethods.REMOVE,
                new CatalogRemove(
                        new RemovalTools(
                                proposals,
                                context.members(),
                                context.pools(),
                                context.events(),
                                context.clock(),
                                context.datacenter()),
                        new QuorumGuard(context)));
        registry.method(CatalogMethods.REMOVAL_DONE, new CatalogRemovalDone(proposals, context.datacenter()));
        registry.leaderTask(
                "removal_reaper",
                executor -> new RemovalReaper(
                        context.datacenter(),
                        context.consensus(),
                        context.tools().expiry(),
                        context.timers(),
                        executor));
    }
}
