package dev.praetor.client;

import java.net.URI;
import java.util.Map;
import java.util.Set;

/**
 * A service instance, as returned by service discovery.
 *
 * {@snippet lang = java :
 * for (Instance web : client.services().instances("web")) {
 *     System.out.println(web.uri("/orders/7"));
 * }
 * }
 *
 * @param id the service ID, unique per agent
 * @param host the IP address or host name
 * @param port the port, or 0 if there is none
 * @param tags the service tags
 * @param meta the service metadata
 * @param weight the relative weight for random balancing, at least 1
 */
public record Instance(String id, String host, int port, Set<String> tags, Map<String, String> meta, int weight) {

    /** Creates an instance with immutable copies of the collections. */
    public Instance {
        tags = Set.copyOf(tags);
        meta = Map.copyOf(meta);
    }

    /**
     * Returns an unregistered instance, for use with {@link Balancer#orElse} and in tests.
     *
     * @param host the IP address or host name
     * @param port the port
     * @return the instance
     */
    public static Instance at(String host, int port) {
        return new Instance(host + ":" + port, host, port, Set.of(), Map.of(), 1);
    }

    /**
     * Returns the HTTP URI of a path on this instance.
     *
     * @param path the path, such as {@code /orders/7}
     * @return the URI
     */
    public URI uri(String path) {
        return uri("http", path);
    }

    /**
     * Returns the URI of a path on this instance.
     *
     * @param scheme the scheme, such as {@code https}
     * @param path the path, such as {@code /orders/7}; the leading slash is optional
     * @return the URI
     */
    public URI uri(String scheme, String path) {
        String literal = host.indexOf(':') < 0 ? host : "[" + host + "]";
        String slash = path.isEmpty() || path.startsWith("/") || path.startsWith("?") ? "" : "/";
        return URI.create(scheme + "://" + literal + (port == 0 ? "" : ":" + port) + slash + path);
    }
}
