package dev.praetor.agent.http.handler.config;

import static dev.praetor.agent.http.Endpoint.AT;
import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.FILTER;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Routes;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryChainReadRequest;
import dev.praetor.model.config.batch.ConfigBatchResponse;
import dev.praetor.model.config.entry.ConfigEntry;
import java.util.Map;

/** {@code /v1/config} and the other endpoints that read or write config entries. */
public final class ConfigEndpoints {

    private ConfigEndpoints() {}

    public static void register(Routes routes, Api api) {
        Handler read = new EntryRead(api);
        Handler list = new EntryList(api);
        Handler delete = new EntryDelete(api);
        Handler get = request -> (EntryPath.of(request).name() == null ? list : read).handle(request);
        routes.put("/v1/config", "Write a config entry")
                .query(DATACENTER, "cas=INDEX")
                .body(ConfigEntry.class)
                .returns(boolean.class)
                .handler(new EntryWrite(api));
        routes.get("/v1/config/{kind}", "List config entries")
                .query(BLOCKING, FILTER, AT)
                .returns(ConfigEntry[].class)
                .handler(get);
        routes.get("/v1/config/{kind}/{name}", "Read a config entry")
                .query(BLOCKING, AT)
                .returns(ConfigEntry.class)
                .handler(get);
        routes.delete("/v1/config/{kind}/{name}", "Delete a config entry")
                .query(DATACENTER, "cas=INDEX")
                .returns(boolean.class, Map.class)
                .handler(delete);
        routes.put("/v1/praetor/config", "Write several config entries atomically")
                .query(DATACENTER, "dry-run")
                .body(ConfigEntry[].class)
                .returns(ConfigBatchResponse.class)
                .alsoWithStatus(409)
                .onWorker()
                .handler(new EntryBatchWrite(api));
        routes.get("/v1/discovery-chain/{service}", "Compile a discovery chain")
                .query(BLOCKING, "compile-dc=NAME cached")
                .returnsField("Chain", CompiledDiscoveryChain.class)
                .handler(new DiscoveryChainRead(api));
        routes.post("/v1/discovery-chain/{service}", "Compile a discovery chain with overrides")
                .query(BLOCKING, "compile-dc=NAME cached")
                .body(DiscoveryChainReadRequest.class)
                .returnsField("Chain", CompiledDiscoveryChain.class)
                .handler(new DiscoveryChainRead(api));
    }
}
