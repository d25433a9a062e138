package dev.praetor.server;

import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** Replication of ACLs, config entries and federation states from the primary datacenter. */
final class ReplicationModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        context.replication().forEachLeaderTask(registry::leaderTask);
    }
}
