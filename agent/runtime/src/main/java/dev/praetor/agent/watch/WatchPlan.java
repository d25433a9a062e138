package dev.praetor.agent.watch;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A parsed watch: its query and handler. Immutable.
 *
 * @param datacenter empty for the agent's datacenter
 * @param token empty for none
 * @param http the HTTP handler, if {@code handler_type} is {@code http}
 * @param exempt the parameters reserved by the caller
 */
public record WatchPlan(
        String datacenter,
        String token,
        WatchQuery request,
        @Nullable HttpHandlerSettings http,
        Map<String, @Nullable Object> exempt) {

    /**
     * Parses and consumes a watch's parameters.
     *
     * @param exempt the names of parameters that the caller handles
     * @throws WatchException with Consul's message; the unconsumed parameters are those that Consul shows
     */
    static WatchPlan parse(WatchParameters parameters, Set<String> exempt) throws WatchException {
        String datacenter = parameters.text("datacenter");
        String token = parameters.text("token");
        String type = parameters.text("type");
        if (type.isEmpty()) {
            throw new WatchException("Watch type must be specified");
        }
        HttpHandlerSettings http = null;
        if (parameters.text("handler_type").equals("http")) {
            http = httpHandler(parameters);
        }
        WatchQuery request = WatchQueries.of(type, parameters);
        Map<String, @Nullable Object> exempted = new TreeMap<>();
        for (String name : exempt) {
            if (parameters.has(name)) {
                exempted.put(name, parameters.take(name));
            }
        }
        if (!parameters.remaining().isEmpty()) {
            throw new WatchException("Invalid parameters: ["
                    + String.join(" ", parameters.remaining().keySet()) + "]");
        }
        return new WatchPlan(datacenter, token, request, http, exempted);
    }

    /** Parses a watch without exempt parameters, such as one from the command line. */
    public static WatchPlan parse(Map<String, Object> parameters) throws WatchException {
        return parse(new WatchParameters(parameters), Set.of());
    }

    private static HttpHandlerSettings httpHandler(WatchParameters parameters) throws WatchException {
        if (!parameters.has("http_handler_config")) {
            throw new WatchException("Handler type 'http' requires 'http_handler_config' to be set");
        }
        try {
            HttpHandlerSettings http = HttpHandlerSettings.parse(parameters.peek("http_handler_config"));
            parameters.take("http_handler_config");
            return http;
        } catch (WatchException e) {
            throw new WatchException("Failed to parse 'http_handler_config': " + e.getMessage());
        }
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "WatchPlan[" + request.type() + "]";
    }
}
