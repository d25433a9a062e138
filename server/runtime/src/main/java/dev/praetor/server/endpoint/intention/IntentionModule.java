package dev.praetor.server.endpoint.intention;

import dev.praetor.protocol.IntentionMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.upgrade.LegacyIntentionConversion;
import dev.praetor.server.watch.Watches;
import java.util.UUID;

/** Intentions. */
public final class IntentionModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Watches watches = context.watches();
        Proposals proposals = context.proposals();
        AclSettings acl = context.settings().acl();
        EntryWrites writes = new EntryWrites(proposals);
        registry.method(
                IntentionMethods.APPLY,
                new IntentionApply(
                        new WritesByName(writes),
                        new WritesById(
                                proposals, writes, () -> UUID.randomUUID().toString(), context.clock())));
        registry.method(IntentionMethods.GET, new IntentionGet(watches, proposals));
        registry.method(IntentionMethods.LIST, new IntentionList(watches));
        registry.method(IntentionMethods.MATCH, new IntentionMatch(watches));
        registry.method(
                IntentionMethods.CHECK,
                new IntentionCheck(
                        context.consensus(), context.settings().connect().allowsByDefault(acl)));
        if (context.isPrimaryDatacenter()) {
            registry.leaderTask(
                    "legacy_intentions",
                    executor -> new LegacyIntentionConversion(
                            context.consensus(),
                            context.failingEntries().of("conversion of legacy intentions"),
                            context.timers(),
                            executor));
        }
    }
}
