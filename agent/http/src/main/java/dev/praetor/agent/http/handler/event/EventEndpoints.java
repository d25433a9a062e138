package dev.praetor.agent.http.handler.event;

import dev.praetor.agent.event.UserEvents;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import java.util.List;

/** {@code /v1/event}. */
public final class EventEndpoints {
    private EventEndpoints() {}

    /**
     * Registers the endpoints.
     *
     * @param events the events that this agent has received
     */
    public static void register(Routes routes, Api api, UserEvents events, AclGuard guard) {
        routes.route("/v1/event/fire/", List.of("PUT"), new EventFire(api));
        routes.route(
                "/v1/event/list",
                List.of("GET"),
                guard.withPermissions(new EventListing(events, api.settings().queryTimes(), guard)));
    }
}
