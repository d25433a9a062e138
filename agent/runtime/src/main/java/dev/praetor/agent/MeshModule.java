package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.config.key.TelemetryKeys;
import dev.praetor.agent.connect.MeshCertificates;
import dev.praetor.agent.http.handler.leaf.AgentConnectEndpoints;
import dev.praetor.agent.http.handler.praetor.ExplainConnection;
import dev.praetor.agent.join.GrpcAddressEndpoint;
import dev.praetor.agent.xds.AgentMesh;
import dev.praetor.base.time.Time;
import dev.praetor.mesh.explain.ConnectionReader;
import dev.praetor.mesh.leaf.LeafTelemetry;
import dev.praetor.mesh.source.DefaultPolicy;
import dev.praetor.model.intention.IntentionDefault;
import java.time.Instant;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent's part of the service mesh: leaf certificates, proxy configuration and their endpoints. */
record MeshModule(MeshCertificates certificates, AgentMesh proxies) {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    static MeshModule install(AgentContext agent, ApiModule http) {
        Time time = agent.host.time();
        MeshCertificates certificates = new MeshCertificates(
                agent.router,
                agent.permissions,
                agent.config.node().datacenter(),
                agent.config.queryTimes(),
                time,
                agent.blocking,
                new LeafTelemetry(agent.metrics, agent.config.get(TelemetryKeys.CERTIFICATE_ENABLED)));
        agent.lifecycle.onStop(Stop.JOBS, certificates::close);
        AgentMesh proxies = new AgentMesh(
                agent::current,
                agent.localState,
                agent.tokens::ofRequests,
                agent.router,
                agent.permissions,
                new DefaultPolicy(
                        () -> agent.access.defaults().intentions().allow(), agent.access.defaults()::onChange),
                certificates,
                time,
                agent.metrics);
        agent.lifecycle.onStop(Stop.LISTEN, proxies::stop);

        Supplier<IntentionDefault> intentions = agent.access.defaults()::intentions;
        if (agent.config.deniesMeshWithoutAcls()) {
            LOG.warn("Proxies deny connections that no intention allows, because acl.default_policy is \"deny\", even"
                    + " though ACLs are disabled. Set default_intention_policy"
                    + " to \"deny\" to confirm this, or to \"allow\" to admit them");
        }
        AgentConnectEndpoints.register(agent.routes, http.api(), http.guard(), certificates::read, intentions);
        proxies.register(agent.routes, http.guard());
        new GrpcAddressEndpoint(agent.config, agent.tls, agent::pools).register(agent.routes, http.guard());
        ExplainConnection.Explainer explainer =
                (caller, datacenter, options, source, destination, statuses) -> new ConnectionReader(
                                http.api().router(),
                                caller,
                                datacenter,
                                options,
                                intentions.get().allow())
                        .explain(source, destination, statuses, Instant.ofEpochMilli(agent.clock.wallMillis()));
        new ExplainConnection(http.api(), proxies::statuses, explainer).register(agent.routes, http.guard());
        return new MeshModule(certificates, proxies);
    }
}
