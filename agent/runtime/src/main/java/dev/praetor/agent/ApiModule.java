package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.HttpKeys;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.event.UserEvents;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.HttpSettings;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.agent.http.handler.ServerEndpoints;
import dev.praetor.agent.http.handler.acl.AclRoutes;
import dev.praetor.agent.http.handler.event.EventEndpoints;
import dev.praetor.agent.http.handler.snapshot.SnapshotEndpoint;
import dev.praetor.agent.http.handler.ui.UiEndpoints;
import dev.praetor.agent.http.page.WebUi;
import dev.praetor.agent.limit.RateLimit;
import dev.praetor.agent.profile.ProfileRoutes;
import dev.praetor.agent.stream.ServiceReads;
import dev.praetor.agent.telemetry.CacheTelemetry;
import dev.praetor.protocol.Router;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** The agent cache, the endpoints that forward to the servers, and the web UI. Other features build routes on its parts. */
record ApiModule(Api api, AclGuard guard, AgentCache cache, LiveSettings settings) {

    static ApiModule install(AgentContext agent, UserEvents events) {
        RuntimeConfig config = agent.config;
        AccessDefaults defaults = agent.access.defaults();
        Function<RuntimeConfig, HttpSettings> read =
                current -> HttpSettings.of(config, current, defaults.aclsEnabled(), defaults.allowsByDefault());
        LiveSettings settings = new LiveSettings(read.apply(config));
        Runnable refresh = () -> {
            synchronized (settings) {
                settings.replace(read.apply(agent.current()));
            }
        };
        agent.lifecycle.onReload(_ -> refresh.run());
        defaults.onChange(refresh);
        AgentCache cache = installCache(agent);
        String node = config.node().name();
        Api api = new Api(agent.router, cache, settings, config.node().datacenter(), node, agent.tokens::ofRequests);
        AclGuard guard = new AclGuard(agent.permissions, api.parameters()::token, node);

        Routes routes = agent.routes.datacenter(config.node().datacenter());
        ServerEndpoints.register(
                routes,
                api,
                guard,
                new EventStreams(api, agent.timers, agent.blocking),
                serviceId -> agent.localApi.created().nodeOf(serviceId));
        AclRoutes.register(routes, api, guard);
        SnapshotEndpoint.register(routes, api, agent.router);
        EventEndpoints.register(routes, api, events, guard);
        ProfileRoutes.register(
                routes,
                () -> agent.current().get(HttpKeys.ENABLE_DEBUG),
                guard,
                agent.blocking,
                agent.timers,
                agent.clock);

        Supplier<UiConfig> ui = () -> config.ui().reloadedTo(agent.current().ui());
        List<String> domains = List.of(config.get(DnsKeys.DOMAIN), config.get(DnsKeys.ALT_DOMAIN));
        UiEndpoints.register(routes, api, ui, agent.blocking, guard, domains);
        WebUi.register(routes, config, ui, defaults::aclsEnabled, settings, agent.blocking);
        return new ApiModule(api, guard, cache, settings);
    }

    private static AgentCache installCache(AgentContext agent) {
        boolean streaming = agent.config.settings().get(RpcKeys.USE_STREAMING_BACKEND);
        Router router =
                agent.config.node().server() && streaming ? ServiceReads.markingStreamed(agent.router) : agent.router;
        AgentCache.Limits limits =
                AgentCache.Limits.DEFAULT.withFetches(RateLimit.following(agent::current, RateLimit::ofCacheFetches));
        CacheTelemetry telemetry = new CacheTelemetry(agent.metrics);
        AgentCache cache = new AgentCache(
                router, agent.permissions, agent.clock, agent.timers, new SecureRandom(), limits, telemetry);
        telemetry.entries(cache::size);
        agent.lifecycle.onStop(Stop.CACHES, cache::close);
        return cache;
    }
}
