package dev.praetor.server.replication;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.RemoteObserver;
import dev.praetor.protocol.auth.RemoteSettings;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.remote.AclCalls;
import dev.praetor.server.auth.remote.RemoteTokenResolver;
import dev.praetor.server.auth.remote.SecondaryTokenResolver;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A server's link to the primary datacenter: routing requests to it and replicating from it. Thread-safe. */
public final class Replication {

    private final AclSettings acl;
    private final RoutedPrimary primary;
    private final ReplicationTools tools;
    private final AclReplicationTracker status;

    /** Resolves tokens in a secondary datacenter; {@code null} in the primary. */
    private volatile @Nullable SecondaryTokenResolver secondaryResolver;

    /**
     * @param router routes a request to the datacenter that it names
     * @param others supplies the names of all other known datacenters
     * @param executor the leader's executor, which runs one task at a time
     * @param metrics receives replication metrics
     */
    public Replication(
            PrimarySettings settings,
            AclSettings acl,
            Consensus consensus,
            Router router,
            Supplier<List<String>> others,
            Clock clock,
            Timers timers,
            Executor executor,
            LeaderObserver metrics,
            FailingEntries failing) {
        this.acl = acl;
        this.primary = new RoutedPrimary(settings.name(), router, others);
        this.tools = new ReplicationTools(
                settings, primary, consensus, clock, timers, executor, metrics, new ReplicationFailures(), failing);
        this.status = new AclReplicationTracker(settings, clock);
    }

    /**
     * Passes the name and factory of each leader task to a consumer. The tasks replicate from the primary datacenter
     * and report the local mesh gateways.
     */
    public void forEachLeaderTask(BiConsumer<String, Function<Executor, ? extends LeaderTask>> tasks) {
        if (acl.enabled()) {
            AclReplication.factories(tools, status, acl.allowByDefault()).forEach(tasks);
        }
        if (!tools.settings().isPrimary()) {
            tasks.accept(
                    "config_entry_replication",
                    executor -> new Replicator<>(
                            new ReplicatedConfigEntries(tools.settings().name(), tools.consensus()::snapshot),
                            tools.withExecutor(executor),
                            acl.enabled(),
                            Pacing::standard,
                            RoundObserver.NONE));
            tasks.accept(
                    "federation_state_replication",
                    executor -> new Replicator<>(
                            new ReplicatedFederationStates(tools.settings().name()),
                            tools.withExecutor(executor),
                            false,
                            Pacing::standard,
                            RoundObserver.NONE));
        }
        tasks.accept(
                "federation_state_sync",
                executor -> new FederationStateSync(tools.withExecutor(executor), primary.others()));
    }

    /**
     * Returns the token resolver to use when ACLs are enabled.
     *
     * @param local resolves locally stored tokens, which in the primary datacenter is all of them
     * @param lookups sends token lookups to the primary
     * @param executor processes responses from the primary
     */
    public TokenResolver tokenResolver(TokenResolver local, Router lookups, Executor executor) {
        PrimarySettings settings = tools.settings();
        if (settings.isPrimary()) {
            return local;
        }
        Consensus consensus = tools.consensus();
        SecondaryTokenResolver resolver = new SecondaryTokenResolver(
                () -> settings.replicatesTokens()
                        && consensus.snapshot().table(AclTables.TOKENS).lastChange() != 0,
                local,
                new RemoteTokenResolver(
                        new RemoteSettings(acl.allowByDefault(), acl.downPolicy(), settings.ttls()),
                        new AclCalls(lookups, settings.localDatacenter(), settings.name(), executor),
                        () -> replicatedPolicies(consensus.snapshot()),
                        RemoteObserver.NONE,
                        tools.clock()),
                tools.clock());
        secondaryResolver = resolver;
        return resolver;
    }

    /** Returns whether token resolution is ready; see {@link SecondaryTokenResolver#isReady}. */
    public boolean isPrepared() {
        SecondaryTokenResolver resolver = secondaryResolver;
        return resolver == null || resolver.isReady();
    }

    private static AclLookup replicatedPolicies(StateSnapshot state) {
        return state.table(AclTables.POLICIES).lastChange() == 0 ? AclLookup.EMPTY : AclLookup.in(state);
    }

    /** Returns the client for the primary datacenter. */
    public Primary primary() {
        return primary;
    }

    /** Returns the status of ACL replication. */
    public AclReplicationTracker status() {
        return status;
    }

    public ReplicationFailures failures() {
        return tools.failures();
    }
}
