package dev.praetor.agent.http;

import dev.praetor.base.go.GoQuote;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a query parameter that an endpoint lacks, if ignoring it would do more than the caller asked for, or return
 * another cluster's data. Other unknown parameters are ignored, because clients add some to every request.
 *
 * @param names the parameters to reject
 * @param changesAgent whether the endpoint changes the agent itself, which {@code dc} cannot redirect. Registrations and
 *     check updates do not count, because Consul's Go client sends its default datacenter with them
 */
record UnsupportedParameters(List<String> names, boolean changesAgent) {

    /** Each of these restricts a request on some endpoint. */
    private static final List<String> ON_WRITES =
            List.of("acquire", "cas", "dry-run", "filter", "peer", "release", "separator", "service", "ttl");

    /** These restrict a request even without a value. */
    private static final List<String> FLAGS = List.of("acquire", "dry-run", "release");

    static UnsupportedParameters of(Endpoint endpoint) {
        boolean isDiscovery = endpoint.path().matches("/v1/(catalog|health)/(?!datacenters).*");
        List<String> names = new ArrayList<>(
                !endpoint.method().equals("GET") ? ON_WRITES : isDiscovery ? List.of("peer") : List.of());
        for (String declared : String.join(" ", endpoint.query()).split(" ", -1)) {
            names.remove(declared.split("=", -1)[0]);
        }
        return new UnsupportedParameters(
                List.copyOf(names),
                endpoint.path().matches("/v1/agent/(force-leave|join|leave|maintenance|reload|token)(/.*)?"));
    }

    /** Returns the error for a request, or null. */
    @Nullable
    String rejection(Parameters parameters, String datacenter) {
        String target =
                changesAgent ? parameters.text(parameters.text("datacenter").isEmpty() ? "dc" : "datacenter") : "";
        if (!target.isEmpty() && !datacenter.isEmpty() && !target.equalsIgnoreCase(datacenter)) {
            return "Invalid query parameter: \"dc\" - this endpoint acts on this agent, which is not in the datacenter "
                    + GoQuote.quote(target) + ". Send the request to an agent there";
        }
        for (String name : names) {
            String value = parameters.first(name);
            if (value != null && (!value.isEmpty() || FLAGS.contains(name))) {
                return "Invalid query parameter: \"" + name
                        + "\" - this endpoint does not support it, so nothing was done";
            }
        }
        return null;
    }
}
