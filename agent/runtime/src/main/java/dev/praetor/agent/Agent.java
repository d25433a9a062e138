package dev.praetor.agent;

import dev.praetor.agent.autoconfig.ClientEnrollment;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.edge.DnsServer;
import dev.praetor.agent.doctor.DoctorEndpoint;
import dev.praetor.agent.doctor.FeatureChecks;
import dev.praetor.agent.doctor.ScrapedChecks;
import dev.praetor.agent.doctor.TokenExpiryMonitor;
import dev.praetor.agent.event.UserEvents;
import dev.praetor.agent.exec.RemoteExec;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.telemetry.HostTelemetry;
import dev.praetor.agent.telemetry.RuntimeTelemetry;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.agent.tls.CertificateExpiryMonitor;
import dev.praetor.base.Version;
import dev.praetor.base.reply.Reply;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running agent. Each feature registers its own routes and {@link Lifecycle} actions. Created and closed by a single
 * owner.
 *
 * <p>The HTTP ports are bound early, but connections wait until the core has started and the stored registrations are
 * loaded. Otherwise a client would get 404 for a service that the agent is about to restore.
 */
public final class Agent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final AgentContext context;
    private final LocalComponents local;
    private final MeshModule mesh;
    private final GracefulLeave gracefulLeave;
    private final PlannedRestart restart;
    private final HttpListeners listeners;

    private Agent(AgentContext agent, DnsSettings dnsSettings) {
        context = agent;
        // Start the core first, so that it reads the Raft log while the rest is being built.
        UserEvents events = ClusterModule.install(agent);
        CertificateExpiryMonitor expiry = TlsModule.install(agent);
        FeatureChecks features = EnrollmentModule.install(agent);
        ApiModule http = ApiModule.install(agent, events);
        WatchModule.install(agent, http.settings());
        local = LocalModule.install(agent, http);
        mesh = MeshModule.install(agent, http);
        gracefulLeave = new GracefulLeave(agent, local);
        restart = new PlannedRestart(agent, local, mesh.certificates());
        restart.register(http.guard());
        new AdoptEndpoint(agent).register(http.guard());
        var tokens = new TokenExpiryMonitor(agent.config, agent.tokens, agent.permissions, agent.clock);
        tokens.begin(agent.timers, agent.metrics);
        var doctor = new DoctorEndpoint(
                agent.config,
                agent.tls,
                agent::pools,
                agent.clock,
                agent.timers,
                features,
                tokens,
                local::rejected,
                mesh.proxies(),
                mesh.certificates(),
                agent.access.defaults()::inherited);
        doctor.register(agent.routes, http.api(), http.guard());
        new SelfDescription(agent, local.stats(), expiry)
                .register(http, local, gracefulLeave, new ScrapedChecks(doctor, http.api(), http.guard()));
        RemoteExec.register(events, agent.config, agent.router, agent.tokens::ofAgent, agent.blocking);
        DnsServer dns = DnsPort.install(agent, dnsSettings, http.cache());
        listeners = HttpListeners.install(agent, http.settings());
        restart.install(listeners);
        GrpcPorts.install(agent, listeners, dns, mesh.proxies());
        HostTelemetry.register(agent.config, agent.metrics, agent.timers, agent.blocking);
        new RuntimeTelemetry(agent.metrics, Version.RELEASE);
    }

    Routes routes() {
        return context.routes;
    }

    /**
     * Starts an agent. On return it serves HTTP, but there may be no leader yet.
     *
     * @throws StartException if a port is in use, a definition is invalid or the Raft log on disk is unusable
     */
    public static Agent start(RuntimeConfig config, String nodeId, HostContext host) throws StartException {
        return start(config, nodeId, TlsModule.load(config), host);
    }

    /**
     * Starts an agent with certificates that are already loaded.
     *
     * @throws StartException if a port is in use, a definition is invalid or the Raft log on disk is unusable
     */
    public static Agent start(RuntimeConfig config, String nodeId, AgentTls tls, HostContext host)
            throws StartException {
        DnsSettings dnsSettings = DnsPort.settings(config, config, "");
        Lifecycle lifecycle = new Lifecycle();
        try {
            Agent agent = new Agent(new AgentContext(config, nodeId, tls, host, lifecycle), dnsSettings);
            lifecycle.start();
            LOG.info("started state syncer");
            LOG.info("Consul agent running!");
            return agent;
        } catch (StartException | RuntimeException e) {
            lifecycle.stop();
            throw e;
        }
    }

    /**
     * Applies the reloadable settings (config.md section 9), validating all of them first. Changes to other settings
     * only show in {@code agent/self} until the next restart. Blocks on file reads. Must not be called concurrently.
     *
     * @throws StartException if the configuration is invalid, in which case nothing has changed
     */
    public void reload(RuntimeConfig changed) throws StartException {
        context.lifecycle.reload(changed);
    }

    /** Renews the certificate of a client agent with {@code auto_encrypt} or {@code auto_config}. */
    public void renew(ClientEnrollment enrollment) {
        enrollment.keepCurrent(mesh.certificates(), context.tokens::ofAgent);
    }

    /** The configuration that the agent started with; a reload does not change it. */
    public RuntimeConfig startupConfig() {
        return context.config;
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
        return gracefulLeave.leave();
    }

    /**
     * Tells the servers about a planned restart, and makes {@link #close} finish the HTTP requests and save the check
     * results. The reply never fails, and holds a warning if the servers will not keep the node healthy.
     */
    public Reply<List<String>> announceRestart() {
        return restart.announce();
    }

    /** Returns whether a restart has been announced, also through the API. */
    public boolean isRestarting() {
        return restart.isPlanned();
    }

    /** Returns the metrics of the last complete interval, in the format that SIGUSR1 prints. */
    public String metricsText() {
        return context.metrics.signalText();
    }

    /** Returns the HTTP listener addresses, excluding Unix sockets. */
    public List<InetSocketAddress> httpAddresses() {
        return listeners.httpAddresses();
    }

    /** Returns the HTTPS listener addresses, excluding Unix sockets. */
    public List<InetSocketAddress> httpsAddresses() {
        return listeners.httpsAddresses();
    }

    /** Stops everything; blocks until files are closed. Idempotent. */
    @Override
    public void close() {
        LOG.info("Requesting shutdown");
        context.lifecycle.stop();
        LOG.info("Endpoints down");
    }
}
