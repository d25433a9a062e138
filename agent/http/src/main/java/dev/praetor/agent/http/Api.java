package dev.praetor.agent.http;

import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.wan.TranslatingRouter;
import dev.praetor.protocol.Router;
import java.util.function.Supplier;

/**
 * The dependencies of HTTP endpoints.
 *
 * @param router routes RPCs to the servers
 * @param live the HTTP API settings, which a reload replaces
 * @param cache serves cached reads
 * @param datacenter the agent's datacenter
 * @param nodeName the agent's node name
 * @param defaultToken the token for requests without one; may change at run time
 */
public record Api(
        Router router,
        AgentCache cache,
        LiveSettings live,
        String datacenter,
        String nodeName,
        Supplier<String> defaultToken) {

    /** Returns the RPC router, which translates addresses in results from other datacenters to WAN addresses. */
    @Override
    public Router router() {
        return translating();
    }

    /** Like {@link #router}, but the returned type can also translate cached results. */
    TranslatingRouter translating() {
        return new TranslatingRouter(router, datacenter, () -> settings().translateWanAddresses());
    }

    /** Like {@link #router}, for methods that Consul lacks. */
    public Router praetorRouter() {
        return new PraetorRouter(router());
    }

    /** Returns the current settings. */
    public HttpSettings settings() {
        return live.get();
    }

    /** Returns the parser for parameters common to most endpoints. */
    public CommonParameters parameters() {
        return new CommonParameters(this);
    }
}
