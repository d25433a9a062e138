package dev.praetor.client;

import java.util.List;

/**
 * Creates and executes prepared queries.
 *
 * {@snippet lang = java :
 * client.queries().put(PreparedQuery.of("orders-anywhere", Lookup.service("orders"), "dc2"));
 * for (InstanceHealth each : client.queries().execute("orders-anywhere")) {
 *     System.out.println(each.instance().host() + " in " + each.node().datacenter());
 * }
 * }
 *
 * <p>Thread-safe.
 */
public interface PreparedQueries {
    /**
     * Creates a query, or updates the query with the same name. Settings that {@link PreparedQuery} lacks stay as
     * they are, except for a stored token that the caller may not read.
     *
     * @param query the query
     * @return the query ID
     */
    String put(PreparedQuery query);

    /**
     * Returns the queries that the token may read.
     *
     * @return the queries, sorted by name
     */
    List<PreparedQuery> list();

    /**
     * Executes a query.
     *
     * @param nameOrId the query name or ID
     * @return the healthy instances, in the order that the servers chose
     * @throws RefusedException if the query does not exist
     */
    List<InstanceHealth> execute(String nameOrId);

    /**
     * Deletes a query if it exists.
     *
     * @param name the query name
     */
    void delete(String name);
}
