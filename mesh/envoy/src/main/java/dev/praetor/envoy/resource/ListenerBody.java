package dev.praetor.envoy.resource;

import dev.praetor.envoy.type.Encoded;
import dev.praetor.envoy.type.Message;
import java.util.List;
import java.util.stream.Stream;

/**
 * All fields of a listener but its name and address, encoded once for all proxies that use them.
 *
 * @param routes the names of the route configurations that the listener requests over RDS
 * @param fallbacks see {@link Resource#fallbacks}
 */
public record ListenerBody(Encoded encoded, List<String> routes, List<ListenerBody> fallbacks) {

    public ListenerBody(Encoded encoded, List<String> routes) {
        this(encoded, routes, List.of());
    }

    public static ListenerBody of(Message listener) {
        return new ListenerBody(listener.encode(ResourceType.LISTENER.messageType()), routeNames(listener));
    }

    static List<String> routeNames(Message listener) {
        return Stream.concat(
                        listener.messages("filter_chains").stream(),
                        Stream.of(listener.message("default_filter_chain")))
                .flatMap(chain -> chain.messages("filters").stream())
                .map(filter -> filter.string("typed_config.rds.route_config_name"))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }
}
