package dev.praetor.agent;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.audit.AuditLog;
import dev.praetor.agent.autoconfig.ClientEnrollment;
import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.check.ScriptPermission;
import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.cluster.ServerArrivals;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.connect.MeshCertificates;
import dev.praetor.agent.definition.ConfiguredDefinitionException;
import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.DnsSettingsFactory;
import dev.praetor.agent.dns.edge.DnsServer;
import dev.praetor.agent.doctor.DoctorEndpoint;
import dev.praetor.agent.doctor.FeatureChecks;
import dev.praetor.agent.event.UserEvents;
import dev.praetor.agent.exec.RemoteExec;
import dev.praetor.agent.grpc.DnsQuery;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpServer;
import dev.praetor.agent.http.InternalCalls;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.agent.http.handler.ServerEndpoints;
import dev.praetor.agent.http.handler.acl.AclRoutes;
import dev.praetor.agent.http.handler.agent.AgentRoutes;
import dev.praetor.agent.http.handler.agent.Leave;
import dev.praetor.agent.http.handler.agent.LocalApi;
import dev.praetor.agent.http.handler.coordinate.CoordinateEndpoints;
import dev.praetor.agent.http.handler.event.EventEndpoints;
import dev.praetor.agent.http.handler.leaf.AgentConnectEndpoints;
import dev.praetor.agent.http.handler.leaf.IntentionDefault;
import dev.praetor.agent.http.handler.praetor.ExplainConnection;
import dev.praetor.agent.http.handler.snapshot.SnapshotEndpoint;
import dev.praetor.agent.http.handler.ui.UiEndpoints;
import dev.praetor.agent.http.page.WebUi;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.agent.join.EnrolledAgent;
import dev.praetor.agent.join.GrpcAddressEndpoint;
import dev.praetor.agent.join.MembershipJobs;
import dev.praetor.agent.limit.RateLimit;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.FileStore;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.agent.profile.ProfileRoutes;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.stream.MarkedReads;
import dev.praetor.agent.sync.CoordinateSender;
import dev.praetor.agent.sync.RemovalListener;
import dev.praetor.agent.sync.SyncSettings;
import dev.praetor.agent.telemetry.CacheTelemetry;
import dev.praetor.agent.telemetry.HostTelemetry;
import dev.praetor.agent.telemetry.HttpTelemetry;
import dev.praetor.agent.telemetry.MeteredRouter;
import dev.praetor.agent.telemetry.RuntimeTelemetry;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.agent.tls.CertificateExpiryMonitor;
import dev.praetor.agent.watch.AgentWatches;
import dev.praetor.agent.watch.ConfiguredWatch;
import dev.praetor.agent.xds.AgentMesh;
import dev.praetor.base.Version;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.ParallelTasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.OwnedTimers;
import dev.praetor.base.tls.TlsException;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.jraft.JRaftSettings;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.mesh.explain.ConnectionReader;
import dev.praetor.protocol.Router;
import dev.praetor.server.events.PoolEvents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running agent. Wires together one node's server or client core, local state and HTTP API. Created and closed by a
 * single owner.
 *
 * <p>The HTTP port opens while the server is still starting; requests that need the server wait for it.
 *
 * <p>This class exceeds 500 lines because it starts and stops every component, in dependency order.
 */
public final class Agent implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("agent");

    private final RuntimeConfig config;
    private volatile RuntimeConfig current;
    private final String nodeId;
    private final DeferredComponent<GossipPools> gossip = new DeferredComponent<>();
    private final DeferredComponent<Core> core = new DeferredComponent<>();
    private final OwnedTimers timers;
    private final ExecutorService blocking;
    private final Future<?> coreStartup;
    private final Metrics metrics;
    private final AccessControl access;
    private final DefinitionStore store;
    private final LocalComponents local;
    private final CoordinateSender coordinates;
    private final UserEvents events;
    private final AgentCache cache;
    private final MeshCertificates meshCertificates;
    private final Routes routes = new Routes();
    private final AuditLog audit;
    private final HttpServer http;
    private final DnsPort dns;
    private final LiveSettings settings;
    private final AgentTls tls;
    private final CertificateExpiryMonitor certificateExpiry;
    private final HttpListeners listeners;
    private final GrpcPorts grpc;
    private final AgentWatches watches;
    private final SelfDescription description;
    private final GracefulLeave gracefulLeave;
    private final Runnable stopRenewals;
    private final MembershipJobs membership;

    private Agent(RuntimeConfig config, String nodeId, AgentTls tls, DnsSettings dnsSettings, HostContext host) {
        this.config = config;
        this.current = config;
        this.tls = tls;
        this.nodeId = nodeId;
        timers = host.time().timers();
        blocking = host.blocking();
        Clock clock = host.time().clock();
        LocalState localState = new LocalState();
        events = new UserEvents(config.node().name(), localState, timers, blocking);
        metrics = MetricsFactory.from(config, host.time());
        access = AccessControl.of(config, metrics);
        AgentTokens tokens = access.tokens();
        // Start the core first, so that it reads the Raft log while the rest is being built.
        coreStartup = blocking.submit(() -> startCore(host));
        NodeIdentity node =
                NodeIdentityFactory.from(config, nodeId, config.node().meta());
        Path dataDirectory = config.node().dataDirectory();
        Router meteredRouter =
                new MeteredRouter(new DeferredCore(core), metrics, config.node().name());
        EnrolledAgent enrolled = new EnrolledAgent(() -> current, meteredRouter, this::consensus, tls, tokens, clock);
        stopRenewals = enrolled.start(blocking);
        membership = new MembershipJobs(enrolled);
        store = dataDirectory == null ? DefinitionStore.NONE : new FileStore(dataDirectory);
        SecureRandom random = new SecureRandom();
        local = new LocalComponents(
                node,
                localState,
                CheckSettingsFactory.from(config.checkRules(), tls::checks),
                new SyncSettings(
                        SyncSettings.DEFAULTS.interval(),
                        SyncSettings.DEFAULTS.retry(),
                        config.checkRules().updateInterval()),
                SidecarSettings.of(config.settings()),
                store,
                meteredRouter,
                tokens,
                access.observer(),
                timers,
                clock,
                blocking,
                random,
                () -> pools().lan().members().size());
        tokens.onChange(local::tokensChanged);
        coordinates = new CoordinateSender(
                node, () -> pools().lan().coordinate(), meteredRouter, tokens::ofAgent, timers, random);
        settings = new LiveSettings(HttpSettingsFactory.from(config));
        CacheTelemetry cacheTelemetry = new CacheTelemetry(metrics);
        Router cacheRouter = config.node().server() && config.settings().get(RpcKeys.USE_STREAMING_BACKEND)
                ? new MarkedReads(meteredRouter)
                : meteredRouter;
        cache = new AgentCache(
                cacheRouter,
                access.permissions(core),
                clock,
                timers,
                random,
                AgentCache.Limits.DEFAULT.withFetches(RateLimit.following(() -> current, RateLimit::ofCacheFetches)),
                cacheTelemetry);
        cacheTelemetry.entries(cache::size);
        Api api = new Api(meteredRouter, cache, settings, node.datacenter(), node.name(), tokens::ofRequests);
        CommonParameters parameters = api.parameters();
        AclGuard guard = access.guard(parameters, core);
        certificateExpiry = new CertificateExpiryMonitor(tls::expiries, clock, timers, metrics);
        description = new SelfDescription(
                config,
                node,
                () -> current,
                local.stats(),
                certificateExpiry::stats,
                this::consensus,
                this::pools,
                () -> gossip.created().servers().alive().size(),
                blocking);
        gracefulLeave = new GracefulLeave(
                config.node().role(),
                this::pools,
                this::consensus,
                nodeId,
                config.node().server() ? config.consensus().leaveDrainTime() : Duration.ZERO,
                timers);
        ServerEndpoints.register(routes, api, guard, new EventStreams(api, timers, blocking));
        AclRoutes.register(routes, api, guard);
        meshCertificates = new MeshCertificates(
                meteredRouter,
                access.permissions(core),
                node.datacenter(),
                config.http().queryTimes(),
                host.time(),
                blocking,
                metrics);
        AgentConnectEndpoints.register(routes, api, guard, meshCertificates::read, IntentionDefault.of(config));
        AgentMesh mesh = new AgentMesh(
                () -> current,
                localState,
                meteredRouter,
                access.permissions(core),
                meshCertificates,
                host.time(),
                metrics);
        mesh.register(routes, guard);
        FeatureChecks features = new FeatureChecks(config, enrolled, membership, access.permissions(core), this::pools);
        new DoctorEndpoint(config, tls, this::pools, clock, timers, features, mesh).register(routes, api, guard);
        new GrpcAddressEndpoint(config, tls, this::pools).register(routes, guard);
        new ExplainConnection(
                        api,
                        mesh::statuses,
                        (caller, target, options, source, destination, proxies) -> new ConnectionReader(
                                        api.router(),
                                        caller,
                                        target,
                                        options,
                                        IntentionDefault.of(config).allow())
                                .explain(source, destination, proxies, Instant.ofEpochMilli(clock.wallMillis())))
                .register(routes, guard);
        SnapshotEndpoint.register(routes, api, new DeferredCore(core));
        Supplier<UiConfig> ui = () -> config.ui().reloadedTo(current.ui());
        UiEndpoints.register(
                routes,
                api,
                ui,
                blocking,
                guard,
                List.of(config.dns().domain(), config.dns().altDomain()));
        WebUi.register(routes, config, ui, settings, blocking);
        if (coordinatesEnabled()) {
            CoordinateEndpoints.register(routes, api);
        } else {
            CoordinateEndpoints.registerDisabled(routes);
        }
        RemoteExec.register(events, config, meteredRouter, tokens::ofAgent, blocking);
        EventEndpoints.register(routes, api, events, guard);
        LocalApi localApi = local.api(parameters, guard);
        AgentRoutes.registerLocal(routes, localApi);
        AgentRoutes.registerSelf(
                routes,
                localApi,
                description,
                gossip::get,
                CredentialFiles.of(config) == null ? null : api.router(),
                tokens,
                metrics,
                host.logs(),
                blocking,
                new Leave.Action() {
                    @Override
                    public Reply<Done> leave() {
                        return Agent.this.leave();
                    }

                    @Override
                    public void left() {
                        host.left().run();
                    }
                },
                host.reload());
        ProfileRoutes.register(routes, () -> current.http().enableDebug(), guard, blocking, timers, clock);
        audit = new AuditLog(access.permissions(core), tokens::ofRequests, metrics, clock);
        http = new HttpServer(routes, settings, new HttpTelemetry(metrics), audit, clock);
        listeners = new HttpListeners(http, config, tls::https);
        DnsServer dnsServer =
                new DnsServer(dnsSettings, meteredRouter, tokens::ofDns, cache, metrics, node.name(), clock);
        dns = new DnsPort(dnsServer);
        grpc = new GrpcPorts(
                http.loops(),
                config,
                tls::grpc,
                () -> core.created().publicMethods(new DnsQuery(dnsServer, tokens::ofGrpcDns), mesh),
                () -> core.created().peerPort(),
                metrics);
        watches = new AgentWatches(new InternalCalls(routes), tokens::ofRequests, timers);
        HostTelemetry.register(config, metrics, timers, blocking);
        new RuntimeTelemetry(metrics, Version.RELEASE);
    }

    Routes routes() {
        return routes;
    }

    /** Returns the gossip pools, which open before the server starts. */
    private Pools pools() {
        return gossip.created().pools();
    }

    private boolean coordinatesEnabled() {
        return !config.settings().get(GossipKeys.DISABLE_COORDINATES);
    }

    private @Nullable Consensus consensus() {
        Core created = core.ifCreated();
        return created == null ? null : created.consensus();
    }

    /**
     * Starts an agent. On return it serves HTTP, but there may be no leader yet.
     *
     * @throws StartException if a port is in use, a definition is invalid or the Raft log on disk is unusable
     */
    public static Agent start(RuntimeConfig config, String nodeId, HostContext host) throws StartException {
        try {
            return start(config, nodeId, AgentTls.load(config), host);
        } catch (TlsException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Starts an agent with certificates that are already loaded.
     *
     * @throws StartException if a port is in use, a definition is invalid or the Raft log on disk is unusable
     */
    public static Agent start(RuntimeConfig config, String nodeId, AgentTls tls, HostContext host)
            throws StartException {
        Agent agent = new Agent(config, nodeId, tls, dnsSettings(config, config), host);
        try {
            agent.run(host.ready());
            return agent;
        } catch (StartException e) {
            agent.stop();
            throw e;
        }
    }

    private void run(Runnable ready) throws StartException {
        certificateExpiry.begin();
        List<ConfiguredWatch> configured = ConfiguredWatchesFactory.from(config);
        dns.open(config.network());
        audit.open(config.settings());
        listeners.open(config.network());
        try {
            local.configure(config.services(), config.checks());
        } catch (ConfiguredDefinitionException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
        try {
            coreStartup.get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new StartException("Failed to start Consul " + config.node().role() + ": "
                    + (cause == null ? e.getMessage() : cause.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartException("interrupted");
        }
        grpc.open();
        pools().lanEvents().add(new ServerArrivals(local::serverFound));
        pools().lanEvents().add(new RemovalListener(config.node().name(), local::onRemovalGossip));
        local.start();
        if (coordinatesEnabled()) {
            coordinates.start();
        }
        watches.replace(configured);
        gossip.created().join(ready);
        membership.start(gossip.created(), blocking);
        log.info("started state syncer");
        log.info("Consul agent running!");
    }

    /**
     * Applies the reloadable settings (config.md section 9), validating all of them first. Changes to other settings
     * only show in {@code agent/self} until the next restart. Blocks on file reads. Must not be called concurrently.
     *
     * @throws StartException if the configuration is invalid, in which case nothing has changed
     */
    public void reload(RuntimeConfig changed) throws StartException {
        AgentTls certificates;
        List<ConfiguredWatch> configured;
        try {
            certificates = AgentTls.load(changed);
        } catch (TlsException e) {
            throw new StartException("Failed reloading tls configuration: " + e.getMessage());
        }
        try {
            configured = ConfiguredWatchesFactory.from(changed);
        } catch (StartException e) {
            throw new StartException("Failed reloading watches: " + e.text());
        }
        DnsSettings dnsSettings;
        try {
            dnsSettings = dnsSettings(changed, config);
        } catch (StartException e) {
            throw new StartException("Failed reloading dns config : " + e.text());
        }
        try {
            local.reconfigure(
                    changed.services(),
                    changed.checks(),
                    new ScriptPermission(
                            changed.checkRules().scripts(), changed.checkRules().localScripts()));
        } catch (ConfiguredDefinitionException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
        current = changed;
        access.tokens().load(changed.acl());
        NodeIdentity node =
                NodeIdentityFactory.from(config, nodeId, changed.node().meta());
        description.node(node);
        local.node(node);
        local.discardOutput(changed.checkRules().discardOutput());
        watches.replace(configured);
        tls.replaceWith(certificates);
        certificateExpiry.warn();
        settings.replace(HttpSettingsFactory.from(config, changed));
        dns.configure(dnsSettings);
        metrics.filter(changed.telemetry().prefixFilter(), changed.telemetry().filterDefault());
        Consensus log = consensus();
        if (log != null) {
            log.electionTimeout(
                    JRaftSettings.electionTimeout(changed.consensus().raftMultiplier()));
            log.configureSnapshots(
                    changed.consensus().snapshotInterval(), changed.consensus().snapshotThreshold());
        }
    }

    /** Renews the certificate of a client agent with {@code auto_encrypt} or {@code auto_config}. */
    public void renew(ClientEnrollment enrollment) {
        enrollment.keepCurrent(meshCertificates, access.tokens()::ofAgent);
    }

    /** The configuration that the agent started with; a reload does not change it. */
    public RuntimeConfig startupConfig() {
        return config;
    }

    /** Returns the IDs of the locally registered services. */
    public Set<String> services() {
        return local.services();
    }

    /**
     * Deregisters everything registered through the API, except the given services and their checks. Definitions from
     * the configuration remain.
     */
    public void removeRegistrations(Set<String> retainedIds) {
        local.removeRegistrations(retainedIds);
    }

    /** Resynchronizes local services after the catalog was replaced and the clock advanced without their knowledge. */
    public void resume() {
        local.resume();
    }

    /**
     * Leaves the cluster gracefully. The reply completes once requests have drained. The agent keeps running until
     * closed.
     */
    public Reply<Done> leave() {
        return gossip.get().then(joined -> {
            local.leave();
            return gracefulLeave.begin();
        });
    }

    private GossipPools openPools(HostContext host) {
        try {
            GossipPools opened = host.environment()
                    .open(config, nodeId, tls.hasInternalCertificate(), metrics, timers, host.fatal());
            opened.pools().lanEvents().add(new PoolEvents(events));
            gossip.complete(opened);
            return opened;
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private void startCore(HostContext host) {
        GossipPools joined = openPools(host);
        core.complete(
                config.node().server()
                        ? ServerCore.start(config, () -> current, nodeId, joined, tls, metrics, access, host)
                        : ClientCore.start(
                                config,
                                () -> current,
                                joined,
                                tls.internal(),
                                metrics,
                                access.observer(),
                                host.time(),
                                blocking));
    }

    /** Returns the metrics of the last complete interval, in the format that SIGUSR1 prints. */
    public String metricsText() {
        return metrics.signalText();
    }

    /** Returns the HTTP listener addresses, excluding Unix sockets. */
    public List<InetSocketAddress> httpAddresses() {
        return listeners.httpAddresses();
    }

    /** Returns the HTTPS listener addresses, excluding Unix sockets. */
    public List<InetSocketAddress> httpsAddresses() {
        return listeners.httpsAddresses();
    }

    /**
     * Builds the DNS settings. Blocks while resolving recursor host names.
     *
     * @param startup supplies the domains and the datacenter, which are not reloadable
     */
    private static DnsSettings dnsSettings(RuntimeConfig changed, RuntimeConfig startup) throws StartException {
        try {
            return DnsSettingsFactory.from(
                    changed.dns(),
                    startup.dns(),
                    startup.node().datacenter(),
                    changed.http().translateWanAddresses());
        } catch (ConfigException e) {
            throw new StartException(e.text());
        }
    }

    /** Stops everything; blocks until files are closed. Idempotent. */
    @Override
    public void close() {
        log.info("Requesting shutdown");
        stop();
        log.info("Endpoints down");
    }

    /** Stops accepting connections first, then closes the slow resources (files, threads, sockets) in parallel. */
    private void stop() {
        http.stopListening();
        watches.close();
        stopRenewals.run();
        membership.stop();
        local.close();
        coordinates.close();
        meshCertificates.close();
        cache.close();
        ParallelTasks.run(this::closeCore, dns::close, grpc::close);
        listeners.logStopping();
        ParallelTasks.run(this::closePools, http::close, this::closeStore);
        audit.close();
        metrics.close();
        timers.close();
        blocking.shutdownNow();
    }

    private void closeCore() {
        Core created = core.ifCreated();
        if (created != null) {
            created.close();
        }
    }

    private void closePools() {
        GossipPools joined = gossip.ifCreated();
        if (joined != null) {
            joined.close();
        }
    }

    private void closeStore() {
        if (store instanceof FileStore files) {
            files.close();
        }
    }
}
