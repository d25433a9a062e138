package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.local.Requesters.Requester;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Registers the endpoints under {@code /v1/agent}. */
public final class AgentRoutes {

    private static final List<String> GET = List.of("GET");
    private static final List<String> PUT = List.of("PUT");

    private AgentRoutes() {}

    /** Registers the service and check endpoints. */
    public static void registerLocal(Routes routes, LocalApi api) {
        AclGuard guard = api.guard();
        routes.listing("/v1/agent/services", GET, guard.withPermissions(new ServiceList(api)))
                .route("/v1/agent/service/", GET, guard.withPermissions(new ServiceRead(api)))
                .route("/v1/agent/service/register", PUT, write(api, new ServiceRegister(api)))
                .route("/v1/agent/service/deregister/", PUT, write(api, new ServiceDeregister(api)))
                .route("/v1/agent/service/maintenance/", PUT, write(api, new ServiceMaintenance(api)))
                .listing("/v1/agent/checks", GET, guard.withPermissions(new CheckList(api)))
                .route("/v1/agent/check/register", PUT, write(api, new CheckRegister(api)))
                .route("/v1/agent/check/deregister/", PUT, write(api, new CheckDeregister(api)))
                .route("/v1/agent/check/pass/", PUT, write(api, new CheckStatus(api, "passing")))
                .route("/v1/agent/check/warn/", PUT, write(api, new CheckStatus(api, "warning")))
                .route("/v1/agent/check/fail/", PUT, write(api, new CheckStatus(api, "critical")))
                .route("/v1/agent/check/update/", PUT, write(api, new CheckUpdate(api)))
                .listing("/v1/agent/health/service/id/", GET, guard.withPermissions(new HealthById(api)))
                .listing("/v1/agent/health/service/name/", GET, guard.withPermissions(new HealthByName(api)))
                .route("/v1/agent/maintenance", PUT, write(api, new NodeMaintenance(api)));
    }

    /** Returns a handler whose changes history attributes to the caller. */
    private static Handler write(LocalApi api, LocalHandler handler) {
        return api.guard().withPermissions(request -> {
            Function<Permissions, Reply<Response>> action = handler.handle(request);
            Requester requester = new Requester(
                    api.token(request), api.parameters().caller(request).source());
            return permissions -> api.state().requesters().callAs(requester, () -> action.apply(permissions));
        });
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
            @Nullable Router enrollment,
            AgentTokens tokens,
            Metrics metrics,
            LogSystem logs,
            Executor blocking,
            Leave.Action leave,
            Reload.Action reload) {
        AclGuard guard = api.guard();
        CommonParameters parameters = api.parameters();
        routes.listing("/v1/agent/self", GET, guard.agentRead(new GossipReadyGate(pools, new Self(agent))))
                .route("/v1/agent/host", GET, guard.operatorRead(new Host(blocking)))
                .route("/v1/agent/version", GET, AclGuard.open(new VersionInfo()))
                .listing(
                        "/v1/agent/members",
                        GET,
                        guard.withPermissions(GossipReadyGate.before(pools, new Members(parameters, agent))))
                .listing("/v1/agent/metrics", GET, guard.agentRead(new MetricsRead(metrics)))
                .route(
                        "/v1/agent/metrics/stream",
                        GET,
                        guard.agentReadStream(api.timers(), new MetricsStream(parameters, metrics)))
                .route("/v1/agent/monitor", GET, guard.agentReadStream(api.timers(), new Monitor(logs)))
                .route("/v1/agent/leave", PUT, guard.agentWrite(new Leave(api.timers(), leave)))
                .route("/v1/agent/reload", PUT, guard.agentWrite(new Reload(blocking, reload)))
                .route(
                        "/v1/agent/join/",
                        PUT,
                        guard.agentWrite(new GossipReadyGate(pools, new Join(parameters, agent))))
                .route(
                        "/v1/agent/force-leave/",
                        PUT,
                        guard.operatorWrite(
                                new GossipReadyGate(pools, new ForceLeaveHandler(parameters, agent, enrollment))))
                .route(
                        "/v1/agent/token/",
                        PUT,
                        guard.requireAclsEnabled(guard.agentWrite(new TokenUpdate(tokens, blocking))));
    }
}
