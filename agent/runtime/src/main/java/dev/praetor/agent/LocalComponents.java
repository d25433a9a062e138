package dev.praetor.agent;

import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.central.CentralConfigWatches;
import dev.praetor.agent.check.CheckFactory;
import dev.praetor.agent.check.CriticalServiceReaper;
import dev.praetor.agent.check.RunningChecks;
import dev.praetor.agent.check.ScriptPermission;
import dev.praetor.agent.cluster.HeartbeatPool;
import dev.praetor.agent.definition.ConfiguredDefinitionException;
import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.handler.agent.ClusterApi;
import dev.praetor.agent.http.handler.agent.LocalApi;
import dev.praetor.agent.http.handler.agent.LocalStats;
import dev.praetor.agent.local.CatalogPush;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.DefinitionWarnings;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.ExposedPorts;
import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.PortRecorder;
import dev.praetor.agent.local.Registrar;
import dev.praetor.agent.local.RegistrationWarnings;
import dev.praetor.agent.local.RejectedEntry;
import dev.praetor.agent.local.SavedResult;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.agent.local.StoredDefinitions;
import dev.praetor.agent.sync.AntiEntropy;
import dev.praetor.agent.sync.SyncSettings;
import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckDefinition;
import dev.praetor.check.CheckSettings;
import dev.praetor.protocol.Router;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires together the agent's local services and checks, the check runners and anti-entropy. Created, started and closed
 * by a single owner.
 */
public final class LocalComponents implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final NodeIdentity node;
    private final LocalState state;
    private final DefinitionStore store;
    private final RunningChecks checks;
    private final AntiEntropy antiEntropy;
    private final CentralConfigWatches centralConfig;
    private final Registrar registrar;
    private final CriticalServiceReaper criticalServices;
    private final AgentTokens tokens;
    private final Timers timers;
    private final Clock clock;
    private final RandomGenerator random;

    /** The configured services that the last start or reload skipped. */
    private volatile List<RejectedEntry> skipped = List.of();

    /** Null on an agent that gossips. */
    private volatile @Nullable HeartbeatPool heartbeats;

    /**
     * Creates the components without starting them.
     *
     * @param state must be empty
     * @param store {@link DefinitionStore#NONE} if there is no data directory
     * @param tokens used for definitions that have no token
     * @param observer notified when servers deny a request
     * @param blocking runs blocking tasks, each on its own virtual thread
     * @param random must be thread-safe
     * @param clusterSize supplies the number of nodes in the datacenter
     */
    public LocalComponents(
            NodeIdentity node,
            LocalState state,
            CheckSettings checkSettings,
            SyncSettings syncSettings,
            SidecarSettings sidecarSettings,
            DefinitionStore store,
            Router router,
            AgentTokens tokens,
            AclObserver observer,
            Timers timers,
            Clock clock,
            Executor blocking,
            RandomGenerator random,
            IntSupplier clusterSize) {
        this.node = node;
        this.state = state;
        this.store = store;
        this.tokens = tokens;
        this.timers = timers;
        this.clock = clock;
        this.random = random;
        CheckFactory factory = new CheckFactory(
                checkSettings,
                node,
                state,
                store,
                router,
                tokens::ofRequests,
                tokens::ofAgent,
                timers,
                clock,
                blocking,
                random);
        checks = new RunningChecks(checkSettings, factory);
        antiEntropy = new AntiEntropy(
                syncSettings,
                node,
                state,
                router,
                store,
                tokens,
                observer,
                timers,
                clock,
                blocking,
                random,
                clusterSize);
        centralConfig = new CentralConfigWatches(node.datacenter(), state, router, tokens, clock, timers, random);
        registrar = new Registrar(node, state, checks, store, new ReadyPush(), sidecarSettings, clock);
        state.listen(new RegistrationWarnings(state, clock, LOG::warn));
        state.listen(new ExposedPorts(state, sidecarSettings.exposePorts()));
        state.listen(new PortRecorder(state, store, sidecarSettings.sidecarPorts()));
        criticalServices = new CriticalServiceReaper(checkSettings, state, registrar, timers, clock);
    }

    /** The persisted and the configured definitions, from which the agent starts. */
    public record Definitions(
            StoredDefinitions stored, List<ServiceDefinition> services, List<CheckDefinition> checks) {}

    /**
     * Reads and validates the definitions for {@link #start}, so that an error stops the agent before it joins the cluster.
     * Blocks on file reads.
     *
     * @param services in config file format, like {@code checks}
     * @throws ConfiguredDefinitionException if a definition is invalid
     */
    public Definitions load(List<? extends Map<String, ?>> services, List<? extends Map<String, ?>> checks) {
        Definitions loaded = new Definitions(
                store.load(),
                services.stream().map(ConfiguredDefinitions::service).toList(),
                checks.stream().map(ConfiguredDefinitions::check).toList());
        registrar.validate(loaded.stored(), loaded.services(), loaded.checks());
        return loaded;
    }

    /**
     * Replaces the configured definitions after a reload. API registrations remain.
     *
     * @param scripts the new policy for script checks
     * @throws ConfiguredDefinitionException if a definition is invalid, in which case nothing has changed
     */
    public void reconfigure(
            List<? extends Map<String, ?>> services,
            List<? extends Map<String, ?>> definitions,
            ScriptPermission scripts) {
        ScriptPermission before = checks.scripts();
        checks.scripts(scripts);
        try {
            List<ServiceDefinition> newServices =
                    services.stream().map(ConfiguredDefinitions::service).toList();
            List<CheckDefinition> newChecks =
                    definitions.stream().map(ConfiguredDefinitions::check).toList();
            ignore(registrar.reconfigure(newServices, newChecks));
            warnAbout(newServices, newChecks);
        } catch (ConfiguredDefinitionException rejected) {
            checks.scripts(before);
            throw rejected;
        }
        checks.applyPermission(before, state.snapshot().checks().values());
    }

    private void warnAbout(List<ServiceDefinition> services, List<CheckDefinition> definitions) {
        DefinitionWarnings warnings = DefinitionWarnings.of(node.name(), services, definitions);
        skipped = warnings.skipped();
        warnings.messages().forEach(message -> LOG.warn("{}", message));
    }

    /** Returns the IDs of all local services. */
    public Set<String> services() {
        return Set.copyOf(state.snapshot().services().keySet());
    }

    /**
     * Deregisters everything registered through the API, except the given services and their checks. Definitions from
     * the configuration remain.
     */
    public void removeRegistrations(Set<String> retainedIds) {
        LocalSnapshot all = state.snapshot();
        for (LocalService service : all.services().values()) {
            if (service.origin() != Origin.CONFIG && !retainedIds.contains(service.id())) {
                ignore(registrar.deregisterService(service.id()));
            }
        }
        for (LocalCheck check : all.checks().values()) {
            if (check.origin() != Origin.CONFIG
                    && !retainedIds.contains(check.check().serviceId())) {
                ignore(registrar.deregisterCheck(check.id()));
            }
        }
    }

    /** Renews expired TTL checks and syncs everything to the catalog. */
    public void resume() {
        checks.renewExpired();
        onRemovalGossip();
    }

    /** Syncs changed node information to the catalog. */
    public void node(NodeIdentity changed) {
        antiEntropy.node(changed);
    }

    /** Schedules a full sync because a server became available or a new leader was elected. */
    public void serverFound() {
        centralConfig.retry();
        antiEntropy.serverFound();
    }

    /** Lets anti-entropy run only while the servers admit this agent's heartbeats. Call before {@link #start}. */
    public void followAdmission(HeartbeatPool pool) {
        heartbeats = pool;
        pool.followAdmission(admitted -> antiEntropy.setPaused(!admitted));
    }

    /** Pushes once proxies have their central configuration, and the servers have admitted this agent. */
    private final class ReadyPush implements CatalogPush {

        @Override
        public Reply<Done> push() {
            return whenReady(antiEntropy::push);
        }

        @Override
        public Reply<Done> pushCheck(String checkId) {
            return whenReady(() -> antiEntropy.pushCheck(checkId));
        }

        private Reply<Done> whenReady(Supplier<Reply<Done>> push) {
            return centralConfig.settled().then(_ -> {
                HeartbeatPool pool = heartbeats;
                return pool == null ? push.get() : pool.firstAdmission().then(_ -> push.get());
            });
        }
    }

    /** Returns the definitions that the catalog does not take. */
    List<RejectedEntry> rejected() {
        return Lists.concat(skipped, antiEntropy.rejected());
    }

    /** Queries the leader to find out which of this node's entries were removed. */
    public void onRemovalGossip() {
        antiEntropy.onRemovalGossip();
    }

    /** Corrects the catalog entries that a restored snapshot has brought back. */
    public void onRestore() {
        antiEntropy.onRestore();
    }

    /** Retries denied updates after the agent's tokens changed, and passes the default token on to proxies. */
    public void tokensChanged() {
        centralConfig.retry();
        antiEntropy.tokensChanged();
        state.announce(new LocalChange(services(), Set.of()));
    }

    /** Stops syncing. The leader deregisters a node that leaves, and a late write would register it again. */
    public void leave() {
        antiEntropy.close();
    }

    /** Sets whether to discard the output of future check results. */
    public void discardOutput(boolean discard) {
        checks.discardOutput(discard);
    }

    /** Leaves the checks to their regular schedule from now on. */
    void stopWatchingPorts() {
        checks.stopWatchingPorts();
    }

    /** Returns the number of checks whose local ports are being watched. */
    int watchedChecks() {
        return checks.watched();
    }

    /** Lets a change be saved and synced in the background. */
    private static void ignore(@Nullable Reply<Done> reply) {
        if (reply != null) {
            reply.whenDone(outcome -> {});
        }
    }

    /** Returns the dependencies of the service and check endpoints. */
    public LocalApi api(ClusterApi cluster, AclGuard guard) {
        return new LocalApi(cluster.api().parameters(), guard, node, state, registrar, tokens, cluster, timers, random);
    }

    public LocalStats stats() {
        return new LocalStats(state, checks);
    }

    /**
     * Registers the definitions and starts anti-entropy.
     *
     * @param results the check results of a planned restart, during which the catalog has kept this node's entries
     */
    public void start(Definitions definitions, List<SavedResult> results) {
        StoredDefinitions stored = definitions.stored();
        registrar.start(stored, definitions.services(), definitions.checks(), results, clock.wallMillis() / 1000);
        warnAbout(definitions.services(), definitions.checks());
        antiEntropy.start(
                stored.sentTags(), registrar::deregisterService, registrar::applyMaintenance, registrar::passedWithin);
        centralConfig.start();
        criticalServices.start();
    }

    /** Stops syncing, so that the catalog gets nothing newer, and returns the results of all checks. */
    List<SavedResult> finalResults() {
        antiEntropy.close();
        return state.snapshot().checks().values().stream()
                .filter(check -> !check.check().isSuspicion())
                .map(checks::resultOf)
                .toList();
    }

    @Override
    public void close() {
        criticalServices.close();
        antiEntropy.close();
        centralConfig.close();
        checks.close();
    }
}
