package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Start;
import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.check.ScriptPermission;
import dev.praetor.agent.cluster.HeartbeatPool;
import dev.praetor.agent.cluster.ServerArrivals;
import dev.praetor.agent.config.HeartbeatConfig;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.agent.definition.ConfiguredDefinitionException;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.handler.agent.AgentRoutes;
import dev.praetor.agent.http.handler.agent.ClusterApi;
import dev.praetor.agent.http.handler.coordinate.CoordinateEndpoints;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.FileStore;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.sync.CoordinateSender;
import dev.praetor.agent.sync.RemovalListener;
import dev.praetor.agent.sync.SyncSettings;
import dev.praetor.base.time.TestSpeedup;
import dev.praetor.check.CheckSettings;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** Runs the node's services and checks, and syncs them and the node's coordinate to the catalog. */
final class LocalModule {

    private LocalModule() {}

    static LocalComponents install(AgentContext agent, ApiModule http) {
        LocalComponents local = create(agent);
        agent.metrics.collector(
                () -> agent.metrics.gauge("praetor.checks.watched").set(local.watchedChecks()));
        agent.tokens.onChange(local::tokensChanged);
        ClusterApi cluster = AgentlessApiModule.install(agent, http.api());
        agent.localApi.complete(local.api(cluster, http.guard()));
        AgentRoutes.registerLocal(agent.routes, agent.localApi.created());
        AtomicReference<LocalComponents.Definitions> loaded = new AtomicReference<>();
        agent.lifecycle.onStart(
                Start.DEFINITIONS,
                () -> define(() -> loaded.set(
                        local.load(agent.config.get(ServiceKeys.SERVICES), agent.config.get(ServiceKeys.CHECKS)))));
        agent.lifecycle.onStart(Start.SYNC, () -> {
            agent.pools().lanEvents().add(new ServerArrivals(local::serverFound));
            agent.pools()
                    .lanEvents()
                    .add(new RemovalListener(agent.node().name(), local::onRemovalGossip, local::onRestore));
            if (agent.pools().lan() instanceof HeartbeatPool heartbeats) {
                local.followAdmission(heartbeats);
            }
            local.start(Objects.requireNonNull(loaded.getAndSet(null)), PlannedRestart.resume(agent));
        });
        agent.lifecycle.commitReloadWith(changed -> {
            ScriptPermission scripts = new ScriptPermission(
                    changed.get(ServiceKeys.ENABLE_SCRIPT_CHECKS), changed.get(ServiceKeys.ENABLE_LOCAL_SCRIPT_CHECKS));
            define(() ->
                    local.reconfigure(changed.get(ServiceKeys.SERVICES), changed.get(ServiceKeys.CHECKS), scripts));
            return () -> {
                local.node(agent.node());
                local.discardOutput(changed.get(ServiceKeys.DISCARD_CHECK_OUTPUT));
            };
        });
        // A check on one of the agent's own ports must not fail because the agent closes it.
        agent.lifecycle.onStop(Stop.DRAIN, local::stopWatchingPorts);
        agent.lifecycle.onStop(Stop.JOBS, local::close);
        installCoordinates(agent, http.api());
        return local;
    }

    private static LocalComponents create(AgentContext agent) {
        return new LocalComponents(
                agent.node(),
                agent.localState,
                new CheckSettings(
                        agent.config.get(ServiceKeys.ENABLE_SCRIPT_CHECKS),
                        agent.config.get(ServiceKeys.ENABLE_LOCAL_SCRIPT_CHECKS),
                        agent.config.get(ServiceKeys.CHECK_OUTPUT_MAX_SIZE),
                        agent.config.get(ServiceKeys.DISCARD_CHECK_OUTPUT),
                        TestSpeedup.shorten(CheckSettings.DEFAULTS.deregisterIntervalMinimum()),
                        TestSpeedup.shorten(CheckSettings.DEFAULTS.reapInterval()),
                        !agent.config.get(ServiceKeys.DISABLE_EARLY_PROBES),
                        agent.tls::checks),
                new SyncSettings(
                        TestSpeedup.extend(SyncSettings.DEFAULTS.interval()),
                        SyncSettings.DEFAULTS.retry(),
                        agent.config.get(ServiceKeys.CHECK_UPDATE_INTERVAL)),
                SidecarSettings.of(agent.config),
                openStore(agent),
                agent.router,
                agent.tokens,
                agent.access.observer(),
                agent.timers,
                agent.clock,
                agent.blocking,
                new SecureRandom(),
                () -> Math.max(
                        agent.pools().lan().members().size(),
                        agent.pools().lan().aliveMembers()));
    }

    private static DefinitionStore openStore(AgentContext agent) {
        Path directory = agent.config.node().dataDirectory();
        if (directory == null) {
            return DefinitionStore.NONE;
        }
        FileStore store = new FileStore(directory);
        agent.lifecycle.onStop(Stop.TRANSPORTS, store::close);
        return store;
    }

    private static void define(Runnable registration) throws StartException {
        try {
            registration.run();
        } catch (ConfiguredDefinitionException | UncheckedIOException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
    }

    private static void installCoordinates(AgentContext agent, Api api) {
        boolean enabled = !agent.config.settings().get(GossipKeys.DISABLE_COORDINATES);
        CoordinateEndpoints.register(agent.routes, api, enabled);
        if (HeartbeatConfig.hasCoordinate(agent.config.settings())) {
            CoordinateSender sender = new CoordinateSender(
                    agent.node(),
                    () -> agent.pools().lan().coordinate(),
                    agent.router,
                    agent.tokens::ofAgent,
                    agent.timers,
                    new SecureRandom());
            agent.lifecycle.onStart(Start.SYNC, sender::start);
            agent.lifecycle.onStop(Stop.JOBS, sender::close);
        }
    }
}
