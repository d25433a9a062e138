package dev.praetor.agent.http.handler.session;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import dev.praetor.model.session.Session;

/** {@code /v1/session}. */
public final class SessionEndpoints {
    private SessionEndpoints() {}

    public static void register(Routes routes, Api api) {
        routes.put("/v1/session/create", "Create a session")
                .query(DATACENTER)
                .optionalBody(Session.class)
                .returnsField("ID", String.class)
                .handler(new SessionCreate(api));
        routes.put("/v1/session/destroy/{id}", "Destroy a session")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(new SessionDestroy(api));
        routes.put("/v1/session/renew/{id}", "Renew a session")
                .query(DATACENTER)
                .returns(Session[].class)
                .handler(new SessionRenew(api));
        routes.get("/v1/session/info/{id}", "Read a session")
                .query(BLOCKING)
                .returns(Session[].class)
                .handler(new SessionInfo(api));
        routes.get("/v1/session/node/{node}", "List a node's sessions")
                .query(BLOCKING)
                .returns(Session[].class)
                .handler(new SessionNode(api));
        routes.get("/v1/session/list", "List sessions")
                .query(BLOCKING)
                .returns(Session[].class)
                .handler(new SessionList(api));
    }
}
