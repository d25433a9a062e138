package dev.praetor.agent.http.handler.agent;

import static dev.praetor.agent.http.Endpoint.FILTER;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Reply;
import dev.praetor.check.CheckDefinition;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.protocol.Router;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Registers the endpoints under {@code /v1/agent}. */
public final class AgentRoutes {

    private AgentRoutes() {}

    /** Registers the service and check endpoints. */
    public static void registerLocal(Routes routes, LocalApi api) {
        routes.get("/v1/agent/services", "List local services")
                .query(FILTER)
                .returnsMapOf(AgentService.class)
                .onWorker()
                .handler(AclGuard.delegating(new ServiceList(api)));
        routes.get("/v1/agent/service/{id}", "Read a local service")
                .query("hash=HASH wait=DURATION")
                .returns(AgentService.class)
                .handler(AclGuard.delegating(new ServiceRead(api)));
        routes.put("/v1/agent/service/register", "Register a local service")
                .query("replace-existing-checks maintenance reason=TEXT")
                .body(ServiceDefinition.class)
                .handler(AclGuard.delegating(new ServiceRegister(api)));
        routes.put("/v1/agent/service/deregister/{id}", "Deregister a local service")
                .handler(AclGuard.delegating(new ServiceDeregister(api)));
        routes.put("/v1/agent/service/maintenance/{id}", "Set a service's maintenance mode")
                .requiredQuery("enable=BOOL")
                .query("reason=TEXT")
                .handler(AclGuard.delegating(new ServiceMaintenance(api)));
        routes.get("/v1/agent/checks", "List local checks")
                .query(FILTER)
                .returnsMapOf(HealthCheck.class)
                .onWorker()
                .handler(AclGuard.delegating(new CheckList(api)));
        routes.put("/v1/agent/check/register", "Register a local check")
                .body(CheckDefinition.class)
                .handler(AclGuard.delegating(new CheckRegister(api)));
        routes.put("/v1/agent/check/deregister/{id}", "Deregister a local check")
                .handler(AclGuard.delegating(new CheckDeregister(api)));
        routes.put("/v1/agent/check/pass/{id}", "Mark a TTL check as passing")
                .query("note=TEXT")
                .handler(AclGuard.delegating(new CheckStatus(api, HealthCheck.PASSING)));
        routes.put("/v1/agent/check/warn/{id}", "Mark a TTL check as warning")
                .query("note=TEXT")
                .handler(AclGuard.delegating(new CheckStatus(api, HealthCheck.WARNING)));
        routes.put("/v1/agent/check/fail/{id}", "Mark a TTL check as critical")
                .query("note=TEXT")
                .handler(AclGuard.delegating(new CheckStatus(api, HealthCheck.CRITICAL)));
        routes.put("/v1/agent/check/update/{id}", "Set a TTL check's status and output")
                .body(CheckUpdateBody.class)
                .handler(AclGuard.delegating(new CheckUpdate(api)));
        routes.get("/v1/agent/health/service/id/{id}", "Read the health of a local instance")
                .query("format=json|text")
                .returns(ServiceHealth.class)
                .produces("text/plain")
                .alsoWithStatus(404, 429, 503)
                .onWorker()
                .handler(AclGuard.delegating(new HealthById(api)));
        routes.get("/v1/agent/health/service/name/{service}", "Read the health of a service's local instances")
                .query("format=json|text")
                .returns(ServiceHealth[].class)
                .produces("text/plain")
                .alsoWithStatus(404, 429, 503)
                .onWorker()
                .handler(AclGuard.delegating(new HealthByName(api)));
        routes.put("/v1/agent/maintenance", "Set the node's maintenance mode")
                .requiredQuery("enable=BOOL")
                .query("reason=TEXT")
                .handler(write(api, new NodeMaintenance(api)));
        new ConfigReportEndpoints(api).register(routes);
    }

    /** Returns a handler whose changes history attributes to the caller. */
    private static Handler write(LocalApi api, LocalHandler handler) {
        return AclGuard.delegating(request -> api.writeLocally(request, handler.handle(request)));
    }

    /**
     * Registers the endpoints for the agent itself.
     *
     * @param enrollment revokes nodes; null unless {@code init} or {@code join} set up this agent
     * @param logs the log source of {@code /v1/agent/monitor}
     * @param blocking runs blocking work
     */
    public static void registerSelf(
            Routes routes,
            LocalApi api,
            AgentDescription agent,
            Supplier<? extends Reply<?>> pools,
            Router router,
            @Nullable Router enrollment,
            AgentTokens tokens,
            Metrics metrics,
            MetricsRead.Problems problems,
            LogSystem logs,
            Executor blocking,
            Leave.Action leave,
            Reload.Action reload) {
        AclGuard guard = api.guard();
        CommonParameters parameters = api.parameters();
        RemoteMembers remote = new RemoteMembers(router, api.timers(), blocking);
        routes.get("/v1/agent/self", "Read the agent's configuration and status")
                .returns(Self.class)
                .onWorker()
                .handler(guard.agentRead(new GossipReadyGate(pools, new Self(agent))));
        routes.get("/v1/agent/host", "Describe the agent's machine")
                .returns(HostReport.class)
                .handler(guard.operatorRead(new Host(blocking)));
        routes.get("/v1/agent/version", "Read the agent's version")
                .returns(VersionInfo.class)
                .handler(AclGuard.open(new VersionInfo()));
        routes.get("/v1/agent/members", "List the members of a gossip pool")
                .query(FILTER, "wan=1 builds")
                .returns(MemberView[].class, Void.class)
                .onWorker()
                .handler(guard.withPermissions(GossipReadyGate.before(pools, new Members(parameters, agent, remote))));
        routes.get("/v1/agent/metrics", "Read the agent's metrics")
                .query("format=prometheus")
                .returns(MetricsRead.class)
                .produces("text/plain")
                .onWorker()
                .handler(guard.agentReadWith(granted -> new MetricsRead(metrics, granted, problems)));
        routes.get("/v1/agent/metrics/stream", "Stream metrics as one JSON object per interval")
                .produces("*/*")
                .handler(guard.agentReadStream(api.timers(), new MetricsStream(parameters, metrics)));
        routes.get("/v1/agent/monitor", "Stream the agent's log")
                .query("loglevel=LEVEL logjson")
                .produces("*/*")
                .handler(guard.agentReadStream(api.timers(), new Monitor(logs)));
        routes.put("/v1/agent/leave", "Leave the cluster and shut down")
                .handler(guard.agentWrite(new Leave(api.timers(), leave)));
        routes.put("/v1/agent/reload", "Reload the configuration")
                .handler(guard.agentWrite(new Reload(blocking, reload)));
        routes.put("/v1/agent/join/{address}", "Join a gossip pool")
                .query("wan=1")
                .handler(guard.agentWrite(new GossipReadyGate(pools, new Join(parameters, agent))));
        routes.put("/v1/agent/force-leave/{node}", "Mark a failed member as left")
                .query("prune wan")
                .handler(guard.operatorWrite(
                        new GossipReadyGate(pools, new ForceLeaveHandler(parameters, agent, remote, enrollment))));
        routes.put("/v1/agent/token/{type}", "Set one of the agent's tokens")
                .body(AgentTokenBody.class)
                .handler(guard.requireAclsEnabled(guard.agentWrite(new TokenUpdate(tokens, blocking))));
    }
}
