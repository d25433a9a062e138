package dev.praetor.model.query;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** A read of one query. */
@GoStruct("PreparedQuerySpecificRequest")
public record PreparedQuerySpecificRequest(
        String datacenter,
        @Key("QueryID") String queryId,
        @Inline QueryOptions options) implements AddressedRead {}
