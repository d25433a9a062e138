package dev.praetor.model.query;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySource;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Executes or explains a query.
 *
 * @param queryIdOrName looked up as an ID, then as a name, then against templates
 * @param limit the maximum number of instances; 0 or less for all
 * @param connect whether to return mesh-capable instances, regardless of the query
 * @param source the node to sort by proximity to, overriding the query's setting
 * @param agent the agent that forwarded the request
 */
@GoStruct("PreparedQueryExecuteRequest")
public record PreparedQueryExecuteRequest(
        String datacenter,
        @Key("QueryIDOrName") String queryIdOrName,
        int limit,
        boolean connect,
        QuerySource source,
        QuerySource agent,
        @Inline QueryOptions options)
        implements AddressedRead {}
