package dev.praetor.agent.http.handler.event;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.event.UserEvents;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import dev.praetor.model.event.UserEvent;

/** {@code /v1/event}. */
public final class EventEndpoints {
    private EventEndpoints() {}

    /**
     * Registers the endpoints.
     *
     * @param events the events that this agent has received
     */
    public static void register(Routes routes, Api api, UserEvents events, AclGuard guard) {
        routes.put("/v1/event/fire/{name}", "Fire a user event")
                .query(DATACENTER, "node=REGEX service=REGEX tag=REGEX")
                .optionalBody(byte[].class)
                .returns(UserEvent.class)
                .handler(new EventFire(api));
        routes.get("/v1/event/list", "List recent user events")
                .query("name=NAME index=INDEX wait=DURATION")
                .returns(UserEvent[].class)
                .handler(guard.withPermissions(
                        new EventListing(events, api.settings().queryTimes(), guard)));
    }
}
