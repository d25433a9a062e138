package dev.praetor.server.endpoint.intention;

import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.server.auth.AclSettings;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.route.IntentionMethods;
import dev.praetor.server.route.Services;
import dev.praetor.server.watch.Watches;
import java.util.UUID;

/** Registers the {@code Intention.*} RPC methods. */
public final class IntentionEndpoints {

    private IntentionEndpoints() {}

    public static void register(
            Services.Builder services,
            Consensus consensus,
            Proposals proposals,
            Watches watches,
            Clock clock,
            AclSettings acl) {
        EntryWrites writes = new EntryWrites(proposals);
        services.add(
                IntentionMethods.APPLY,
                new IntentionApply(
                        new ByNames(writes),
                        new ById(proposals, writes, () -> UUID.randomUUID().toString(), clock)));
        services.add(IntentionMethods.GET, new IntentionGet(watches, proposals));
        services.add(IntentionMethods.LIST, new IntentionList(watches));
        services.add(IntentionMethods.MATCH, new IntentionMatch(watches));
        services.add(IntentionMethods.CHECK, new IntentionCheck(consensus, !acl.enabled() || acl.allowByDefault()));
    }
}
