package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Routes;
import java.util.List;
import java.util.Map;

/** {@code /v1/connect/intentions}. */
public final class IntentionEndpoints {

    private static final String PATH = "/v1/connect/intentions";

    private IntentionEndpoints() {}

    public static void register(Routes routes, Api api) {
        routes.route(PATH, List.of("GET", "POST"), byMethod(new ListRead(api), Map.of("POST", new IdCreate(api))));
        routes.route(PATH + "/match", List.of("GET"), new MatchRead(api));
        routes.route(PATH + "/check", List.of("GET"), new CheckRead(api));
        routes.route(
                PATH + "/exact",
                List.of("GET", "PUT", "DELETE"),
                byMethod(new ExactRead(api), Map.of("PUT", new ExactWrite(api), "DELETE", new ExactDelete(api))));
        routes.route(
                PATH + "/",
                List.of("GET", "PUT", "DELETE"),
                byMethod(new IdRead(api), Map.of("PUT", new IdUpdate(api), "DELETE", new IdDelete(api))));
    }

    private static Handler byMethod(Handler read, Map<String, Handler> others) {
        return request -> others.getOrDefault(request.method(), read).handle(request);
    }
}
