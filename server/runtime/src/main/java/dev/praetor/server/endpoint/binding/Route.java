package dev.praetor.server.endpoint.binding;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.HTTPService;
import dev.praetor.model.config.gateway.TCPRouteConfigEntry;
import dev.praetor.model.config.gateway.TCPService;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.table.StateReader;
import java.util.List;
import java.util.stream.Stream;

/**
 * The parts of an HTTP or TCP route that binding depends on.
 *
 * @param hostnames empty if the route matches every host
 */
record Route(
        ControlledEntry entry,
        String protocol,
        List<ResourceReference> parents,
        List<String> services,
        List<String> hostnames) {

    /** Returns all routes, sorted by kind and name. */
    static List<Route> all(StateReader state) {
        return Stream.of(HTTPRouteConfigEntry.KIND, TCPRouteConfigEntry.KIND)
                .flatMap(kind -> FindEntries.ofKind(state, kind).stream())
                .map(Route::of)
                .toList();
    }

    static boolean isRouteKind(String kind) {
        return kind.equals(HTTPRouteConfigEntry.KIND) || kind.equals(TCPRouteConfigEntry.KIND);
    }

    static Route of(ConfigEntry entry) {
        if (entry instanceof HTTPRouteConfigEntry http) {
            List<String> services =
                    http.services().stream().map(HTTPService::name).distinct().toList();
            return new Route(http, "http", orEmpty(http.parents()), services, orEmpty(http.hostnames()));
        }
        TCPRouteConfigEntry tcp = (TCPRouteConfigEntry) entry;
        List<String> services =
                orEmpty(tcp.services()).stream().map(TCPService::name).toList();
        return new Route(tcp, "tcp", orEmpty(tcp.parents()), services, List.of());
    }

    /** Returns this HTTP route for services that speak HTTP/2, which limits it to listeners that do. */
    Route overHttp2() {
        return new Route(entry, "http2", parents, services, hostnames);
    }

    boolean suits(String listenerProtocol) {
        return switch (protocol) {
            case "http" -> Protocols.isHttp(listenerProtocol);
            case "http2" -> Protocols.isHttp2(listenerProtocol);
            default -> protocol.equals(listenerProtocol);
        };
    }

    ResourceReference reference() {
        return new ResourceReference(entry.kind(), entry.name(), "");
    }

    /**
     * Returns whether a listener's host name, which may be empty or start with a wildcard, admits any of the route's.
     */
    boolean matchesHost(String listenerHost) {
        if (hostnames.isEmpty() || listenerHost.isEmpty()) {
            return true;
        }
        return hostnames.stream()
                .anyMatch(host -> listenerHost.startsWith("*")
                        ? host.endsWith(listenerHost.substring(1))
                        : host.equals(listenerHost));
    }
}
