package dev.praetor.agent.http.handler.query;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.READ;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExplainResponse;

/** {@code /v1/query}. */
public final class QueryEndpoints {
    static final String EXPLAIN = "/explain";
    static final String EXECUTE = "/execute";

    private QueryEndpoints() {}

    public static void register(Routes routes, Api api) {
        routes.get("/v1/query", "List prepared queries")
                .query(BLOCKING)
                .returns(PreparedQuery[].class)
                .handler(new QueryList(api));
        routes.post("/v1/query", "Create a prepared query")
                .query(DATACENTER)
                .body(PreparedQuery.class)
                .returnsField("ID", String.class)
                .handler(new QueryCreate(api));
        routes.get("/v1/query/{query}", "Read a prepared query")
                .query(BLOCKING)
                .returns(PreparedQuery[].class)
                .objectAction()
                .handler(new QueryRead(api));
        routes.put("/v1/query/{query}", "Update a prepared query")
                .query(DATACENTER)
                .body(PreparedQuery.class)
                .handler(new QueryChange(api));
        routes.delete("/v1/query/{query}", "Delete a prepared query")
                .query(DATACENTER)
                .handler(new QueryChange(api));
        routes.get("/v1/query/{query}/explain", "Render a prepared query's template")
                .query(READ)
                .returns(PreparedQueryExplainResponse.class)
                .objectAction()
                .handler(new QueryExplain(api));
        routes.get("/v1/query/{query}/execute", "Run a prepared query")
                .query(READ, "near=NODE limit=N connect=BOOL cached")
                .returns(PreparedQueryExecuteResponse.class)
                .objectAction()
                .handler(new QueryExecute(api));
    }
}
