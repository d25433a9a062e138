package dev.praetor.model.query;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Executes a query in a remote datacenter.
 *
 * @param query the query, with templates already rendered
 * @param limit the maximum number of instances; 0 or less for all
 * @param connect whether to return mesh-capable instances, regardless of the query
 */
@GoStruct("PreparedQueryExecuteRemoteRequest")
public record PreparedQueryExecuteRemoteRequest(
        String datacenter,
        PreparedQuery query,
        int limit,
        boolean connect,
        @Inline QueryOptions options) implements AddressedRead {}
