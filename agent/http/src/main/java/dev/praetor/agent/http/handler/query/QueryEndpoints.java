package dev.praetor.agent.http.handler.query;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Routes;
import java.util.List;

/** {@code /v1/query}. */
public final class QueryEndpoints {
    static final String EXPLAIN = "/explain";
    static final String EXECUTE = "/execute";

    private QueryEndpoints() {}

    public static void register(Routes routes, Api api) {
        Handler create = new QueryCreate(api);
        Handler list = new QueryList(api);
        routes.route(
                "/v1/query",
                List.of("GET", "POST"),
                request -> request.method().equals("GET") ? list.handle(request) : create.handle(request));
        Handler read = new QueryRead(api);
        Handler change = new QueryChange(api);
        routes.objectAction(
                "/v1/query/",
                "",
                List.of("GET", "PUT", "DELETE"),
                request -> request.method().equals("GET") ? read.handle(request) : change.handle(request));
        routes.objectAction("/v1/query/", EXPLAIN, List.of("GET"), new QueryExplain(api));
        routes.objectAction("/v1/query/", EXECUTE, List.of("GET"), new QueryExecute(api));
    }
}
