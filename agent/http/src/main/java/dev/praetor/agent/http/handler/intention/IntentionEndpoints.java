package dev.praetor.agent.http.handler.intention;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.FILTER;
import static dev.praetor.agent.http.Endpoint.READ;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionQueryCheckResponse;

/** {@code /v1/connect/intentions}. */
public final class IntentionEndpoints {

    private IntentionEndpoints() {}

    public static void register(Routes routes, Api api) {
        routes.get("/v1/connect/intentions", "List intentions")
                .query(BLOCKING, FILTER)
                .returns(Intention[].class)
                .handler(new ListRead(api));
        routes.post("/v1/connect/intentions", "Create an intention with an ID")
                .query(DATACENTER)
                .body(IntentionBody.class)
                .returnsField("ID", String.class)
                .handler(new IdCreate(api));
        routes.get("/v1/connect/intentions/match", "List the intentions that apply to services")
                .requiredQuery("by=source|destination name=SERVICE...")
                .query(BLOCKING, "cached")
                .returnsMapOf(Intention[].class)
                .handler(new MatchRead(api));
        routes.get("/v1/connect/intentions/check", "Check whether a connection is allowed")
                .requiredQuery("source=SERVICE destination=SERVICE")
                .query(READ, "source-type=TYPE")
                .returns(IntentionQueryCheckResponse.class)
                .handler(new CheckRead(api));
        routes.get("/v1/connect/intentions/exact", "Read an intention")
                .requiredQuery("source=SERVICE destination=SERVICE")
                .query(READ)
                .returns(Intention.class)
                .handler(new ExactRead(api));
        routes.put("/v1/connect/intentions/exact", "Write an intention")
                .requiredQuery("source=SERVICE destination=SERVICE")
                .query(DATACENTER)
                .body(IntentionBody.class)
                .returns(boolean.class)
                .handler(new ExactWrite(api));
        routes.delete("/v1/connect/intentions/exact", "Delete an intention")
                .requiredQuery("source=SERVICE destination=SERVICE")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(new ExactDelete(api));
        routes.get("/v1/connect/intentions/{id}", "Read an intention by ID")
                .query(READ)
                .returns(Intention.class)
                .handler(new IdRead(api));
        routes.put("/v1/connect/intentions/{id}", "Update an intention by ID")
                .query(DATACENTER)
                .body(IntentionBody.class)
                .returnsField("ID", String.class)
                .handler(new IdUpdate(api));
        routes.delete("/v1/connect/intentions/{id}", "Delete an intention by ID")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(new IdDelete(api));
    }
}
