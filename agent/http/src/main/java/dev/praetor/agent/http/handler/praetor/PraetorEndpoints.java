package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import java.util.List;

/** {@code /v1/praetor}. */
public final class PraetorEndpoints {
    private static final String PREFIX = "/v1/praetor/";
    private static final List<String> GET = List.of("GET");

    private PraetorEndpoints() {}

    public static void register(Routes routes, Api api) {
        PraetorCalls calls = new PraetorCalls(api);
        routes.route(PREFIX + "features", GET, new ListFeatures(api));
        routes.route(PREFIX + "backup", List.of("GET", "PUT"), new BackupEndpoint(calls));
        routes.route(PREFIX + "recover", List.of("GET", "PUT"), new Recover(calls));
        routes.route(PREFIX + "search", GET, new Search(calls));
        routes.route(PREFIX + "explain/health", GET, new ExplainHealth(calls));
        routes.route(PREFIX + "explain/listing", GET, new ExplainListing(calls));
        routes.route(PREFIX + "explain/access", List.of("GET", "POST", "PUT"), new ExplainAccess(calls));
    }
}
