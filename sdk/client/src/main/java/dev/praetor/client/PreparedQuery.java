package dev.praetor.client;

import java.util.List;

/**
 * A named lookup that the servers store, with failover to other datacenters.
 *
 * {@snippet lang = java :
 * PreparedQuery query = PreparedQuery.of("orders-v2", Lookup.service("orders").tag("v2"), "dc2", "dc3");
 * client.queries().put(query);
 * }
 *
 * <p>Use {@link PraetorClient#request} for templates and other options.
 *
 * @param name the query name, which also resolves in DNS as {@code NAME.query.consul}
 * @param service the service name
 * @param tags the required tags; a leading {@code !} excludes a tag
 * @param onlyPassing whether to skip instances with a warning
 * @param failover the datacenters to try in order if there is no healthy local instance
 */
public record PreparedQuery(
        String name, String service, List<String> tags, boolean onlyPassing, List<String> failover) {
    /** Creates a query with immutable copies of the lists. */
    public PreparedQuery {
        tags = List.copyOf(tags);
        failover = List.copyOf(failover);
    }

    /**
     * Returns a query for the instances that a lookup selects.
     *
     * @param name the query name
     * @param lookup the service and tags
     * @param failover the datacenters to try in order if there is no healthy local instance
     * @return the query
     * @throws IllegalArgumentException if the lookup has a filter, which prepared queries do not support
     */
    public static PreparedQuery of(String name, Lookup lookup, String... failover) {
        if (!lookup.filter().isEmpty()) {
            throw new IllegalArgumentException("A prepared query cannot have a filter, got " + lookup.filter() + ".");
        }
        return new PreparedQuery(name, lookup.service(), lookup.tags(), !lookup.includesWarning(), List.of(failover));
    }
}
