package dev.praetor.client;

import java.net.URI;

/**
 * An instance chosen for one call. The call counts as in flight until the pick is closed.
 *
 * {@snippet lang = java :
 * Balancer orders = client.services().balancer("orders", Balancing.LEAST_IN_FLIGHT);
 * try (Pick pick = orders.pick()) {
 *     http.send(HttpRequest.newBuilder(pick.uri("/orders/7")).build(), HttpResponse.BodyHandlers.ofString());
 * }
 * }
 *
 * <p>Not thread-safe, but a pick may be handed to another thread and closed there.
 */
public interface Pick extends AutoCloseable {

    /**
     * Returns the chosen instance.
     *
     * @return the instance
     */
    Instance instance();

    /**
     * Returns the HTTP URI of a path on the chosen instance.
     *
     * @param path the path, such as {@code /orders/7}
     * @return the URI
     */
    URI uri(String path);

    /**
     * Returns the URI of a path on the chosen instance.
     *
     * @param scheme the scheme, such as {@code https}
     * @param path the path, such as {@code /orders/7}; the leading slash is optional
     * @return the URI
     */
    default URI uri(String scheme, String path) {
        return instance().uri(scheme, path);
    }

    /**
     * Marks the instance as unreachable. The balancer skips it for 10 seconds, unless all instances are unreachable.
     */
    void unreachable();

    /** Marks the call as finished. */
    @Override
    void close();
}
