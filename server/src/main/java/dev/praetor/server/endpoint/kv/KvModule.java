package dev.praetor.server.endpoint.kv;

import dev.praetor.consensus.Consensus;
import dev.praetor.protocol.KvMethods;
import dev.praetor.server.endpoint.LockDelays;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.kv.Tombstones;

/** The KV store: its methods, and the reaping of tombstones. */
public final class KvModule implements ServerModule {

    private final DeletionMark deletions = new DeletionMark();
    private final LockDelays lockDelays;

    public KvModule(LockDelays lockDelays) {
        this.lockDelays = lockDelays;
    }

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add(
                "tombstone_reaper",
                (snapshot, changes) -> {
                    if (Tombstones.createdBy(changes)) {
                        deletions.recordDeletion(snapshot.index());
                    }
                },
                snapshot -> deletions.recordDeletion(snapshot.index()));
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        ServerSettings settings = context.settings();
        Consensus consensus = context.consensus();
        Watches watches = context.watches();
        Proposals proposals = context.proposals();
        boolean keyList = settings.acl().keyList();
        registry.method(KvMethods.APPLY, new KvsApply(proposals, lockDelays));
        registry.method(KvMethods.GET, new KvsGet(watches));
        registry.method(KvMethods.LIST, new KvsList(consensus, watches, keyList));
        registry.method(KvMethods.LIST_KEYS, new KvsListKeys(consensus, watches, keyList));
        registry.leaderTask(
                "tombstone_reaper",
                executor -> new TombstoneReaper(
                        context.datacenter(),
                        consensus,
                        deletions,
                        context.tools().leaderObserver(),
                        context.clock(),
                        context.timers(),
                        executor,
                        settings.timings().tombstoneTtl(),
                        settings.timings().tombstoneGranularity()));
    }
}
