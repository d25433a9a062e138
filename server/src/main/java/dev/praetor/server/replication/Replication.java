package dev.praetor.server.replication;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.AclSettings;
import dev.praetor.server.auth.TokenRights;
import dev.praetor.server.auth.remote.AclCalls;
import dev.praetor.server.auth.remote.PrimaryRights;
import dev.praetor.server.auth.remote.RemoteObserver;
import dev.praetor.server.auth.remote.RemoteRights;
import dev.praetor.server.auth.remote.RemoteSettings;
import dev.praetor.server.leader.LeaderDuties;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.route.Router;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All that ties a server to the primary datacenter: the way there, and the copying from it. Any thread. */
public final class Replication {

    private final AclSettings acl;
    private final RoutedPrimary primary;
    private final ReplicationTools tools;
    private final AclStatus status;

    /** Those of another datacenter's tokens; {@code null} in the primary one. */
    private volatile @Nullable PrimaryRights asked;

    /**
     * Reaches nobody before there is a {@link #router}.
     *
     * @param executor the leader's, which runs one task at a time
     * @param figures learns how copying goes
     */
    public Replication(
            PrimarySettings settings,
            AclSettings acl,
            Consensus consensus,
            Clock clock,
            Timers timers,
            Executor executor,
            LeaderObserver figures) {
        this.acl = acl;
        this.primary = new RoutedPrimary(settings.name());
        this.tools = new ReplicationTools(settings, primary, consensus, clock, timers, executor, figures);
        this.status = new AclStatus(settings, clock);
    }

    /** What the leader does: it copies in other datacenters than the primary one, and tells all of this one's mesh gateways. */
    public void addDuties(LeaderDuties duties) {
        if (acl.enabled()) {
            AclReplication.factories(tools, status).forEach(duties::add);
        }
        if (!tools.settings().isHere()) {
            duties.add(
                    "config_entry_replication",
                    executor -> new Replicator<>(
                            new CopiedConfigEntries(tools.settings().name(), tools.consensus()::snapshot),
                            tools.on(executor),
                            acl.enabled(),
                            Pace::ofOthers,
                            RoundObserver.NONE));
            duties.add(
                    "federation_state_replication",
                    executor -> new Replicator<>(
                            new CopiedFederationStates(tools.settings().name()),
                            tools.on(executor),
                            false,
                            Pace::ofOthers,
                            RoundObserver.NONE));
        }
        duties.add("federation_state_sync", executor -> new FederationUpkeep(tools.on(executor), primary::others));
    }

    /**
     * The router for requests of clients and of other servers.
     *
     * @param next carries each request to the datacenter that it names
     * @param others the names of all other datacenters that are known
     */
    public Router router(Router next, Supplier<List<String>> others) {
        primary.attach(next, others);
        return new PrimaryRouter(next, tools.settings(), acl.enabled());
    }

    /**
     * The rights of tokens, with access control on.
     *
     * @param copies the rights of tokens that this datacenter has, which are all in the primary one
     * @param executor goes on with answers of the primary
     */
    public TokenRights rights(TokenRights copies, Executor executor) {
        PrimarySettings settings = tools.settings();
        if (settings.isHere()) {
            return copies;
        }
        Consensus consensus = tools.consensus();
        PrimaryRights rights = new PrimaryRights(
                () -> settings.copiesTokens()
                        && consensus.snapshot().table(AclTables.TOKENS).lastChange() != 0,
                copies,
                new RemoteRights(
                        new RemoteSettings(acl.allowByDefault(), acl.downPolicy(), settings.times()),
                        new AclCalls(primary, settings.own(), settings.name(), executor),
                        () -> copiedPolicies(consensus.snapshot()),
                        RemoteObserver.NONE,
                        tools.clock()),
                tools.clock());
        asked = rights;
        return rights;
    }

    /** Whether the rights of tokens are known as well as they can be; see {@link PrimaryRights#isPrepared}. */
    public boolean isPrepared() {
        PrimaryRights rights = asked;
        return rights == null || rights.isPrepared();
    }

    private static AclLookup copiedPolicies(StateSnapshot state) {
        return state.table(AclTables.POLICIES).lastChange() == 0 ? AclLookup.NOTHING : AclLookup.in(state);
    }

    /** Asks the primary datacenter. */
    public Primary primary() {
        return primary;
    }

    /** How the copying of access control goes. */
    public AclStatus status() {
        return status;
    }
}
