package dev.praetor.server;

import dev.praetor.server.leader.StaleRestore;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** Discards a snapshot restore that an earlier leader left unfinished. */
final class SnapshotModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        registry.raftTask("stale_restore", _ -> new StaleRestore(context.consensus()));
    }
}
