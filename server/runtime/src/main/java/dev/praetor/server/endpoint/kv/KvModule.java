package dev.praetor.server.endpoint.kv;

import dev.praetor.consensus.Consensus;
import dev.praetor.protocol.KvMethods;
import dev.praetor.server.endpoint.LockDelays;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.StoreDeletion;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.kv.Tombstones;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The KV store: its methods, the expiry of keys and the reaping of tombstones. */
public final class KvModule implements ServerModule {

    private final DeletionMark deletions = new DeletionMark();
    private final LockDelays lockDelays;
    private final Function<ServerContext, StoreDeletion> storeDeletion;
    private volatile @Nullable KeyExpirer expirer;
    private volatile @Nullable FollowerReads followers;

    public KvModule(LockDelays lockDelays, Function<ServerContext, StoreDeletion> storeDeletion) {
        this.storeDeletion = storeDeletion;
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
        listeners.add(
                "key_expirer",
                (_, changes) -> {
                    KeyExpirer current = expirer;
                    if (current != null) {
                        current.committed(changes);
                    }
                },
                _ -> {});
        listeners.add(
                "follower_reads",
                (_, changes) -> {
                    FollowerReads current = followers;
                    if (current != null) {
                        current.committed(changes);
                    }
                },
                _ -> {});
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        ServerSettings settings = context.settings();
        Consensus consensus = context.consensus();
        Watches watches = context.watches();
        Proposals proposals = context.proposals();
        boolean keyList = settings.acl().keyList();
        registry.method(KvMethods.APPLY, new KvsApply(proposals, lockDelays, storeDeletion.apply(context)));
        registry.method(KvMethods.GET, new KvsGet(consensus, watches, true));
        registry.method(KvMethods.SET_EXPIRING, new KvsSetExpiring(proposals, context.clock()));
        registry.method(KvMethods.PAGE, new KvsPage(consensus, watches, keyList));
        followers = new FollowerReads(context, new KvsList(consensus, watches, keyList, true));
        registry.method(KvMethods.LIST, followers::list);
        registry.method(KvMethods.LIST_KEYS, new KvsListKeys(consensus, watches, keyList));
        expirer = registry.leaderTask(
                "key_expirer",
                executor -> new KeyExpirer(
                        consensus, context.clock(), context.tools().expiry(), context.timers(), executor));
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
                        // Tombstones must not keep a store full after its data was deleted.
                        () -> context.quota().usage().isHigh()
                                ? Duration.ZERO
                                : settings.timings().tombstoneTtl(),
                        settings.timings().tombstoneGranularity()));
    }
}
