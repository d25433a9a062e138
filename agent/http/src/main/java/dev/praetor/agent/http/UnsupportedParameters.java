package dev.praetor.agent.http;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a query parameter that an endpoint lacks, if ignoring it would do more than the caller asked for, or return
 * another cluster's data. Other unknown parameters are ignored, because clients add some to every request.
 *
 * @param names the parameters to reject
 */
record UnsupportedParameters(List<String> names) {

    /** Each of these restricts a request on some endpoint. */
    private static final List<String> ON_WRITES =
            List.of("cas", "dry-run", "filter", "peer", "separator", "service", "ttl");

    static UnsupportedParameters of(Endpoint endpoint) {
        boolean isDiscovery = endpoint.path().matches("/v1/(catalog|health)/(?!datacenters).*");
        List<String> names = new ArrayList<>(
                !endpoint.method().equals("GET") ? ON_WRITES : isDiscovery ? List.of("peer") : List.of());
        for (String declared : String.join(" ", endpoint.query()).split(" ", -1)) {
            names.remove(declared.split("=", -1)[0]);
        }
        return new UnsupportedParameters(List.copyOf(names));
    }

    /** Returns the error for a request, or null. */
    @Nullable
    String rejection(Parameters parameters) {
        for (String name : names) {
            String value = parameters.first(name);
            // An empty value restricts nothing, except that of a flag.
            if (value != null && (!value.isEmpty() || name.equals("dry-run"))) {
                return "Invalid query parameter: \"" + name
                        + "\" - this endpoint does not support it, so nothing was done";
            }
        }
        return null;
    }
}
