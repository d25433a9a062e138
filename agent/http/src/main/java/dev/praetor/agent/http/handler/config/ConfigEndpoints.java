package dev.praetor.agent.http.handler.config;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Routes;
import java.util.List;

/** {@code /v1/config} and the other endpoints that read or write config entries. */
public final class ConfigEndpoints {

    private ConfigEndpoints() {}

    public static void register(Routes routes, Api api) {
        Handler read = new EntryRead(api);
        Handler list = new EntryList(api);
        Handler delete = new EntryDelete(api);
        routes.route("/v1/config", List.of("PUT"), new EntryWrite(api));
        routes.listing("/v1/praetor/config", List.of("PUT"), new EntryBatchWrite(api));
        routes.route("/v1/discovery-chain/", List.of("GET", "POST"), new DiscoveryChainRead(api));
        routes.route("/v1/config/", List.of("GET", "DELETE"), request -> {
            if (request.method().equals("DELETE")) {
                return delete.handle(request);
            }
            return EntryPath.of(request).name() == null ? list.handle(request) : read.handle(request);
        });
    }
}
