package dev.praetor.model.intention;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import org.jspecify.annotations.Nullable;

/**
 * An intention query. Each RPC method reads only its own field.
 *
 * @param intentionId the intention to read
 * @param exact the intention to read if there is no ID
 */
@GoStruct("IntentionQueryRequest")
public record IntentionQueryRequest(
        String datacenter,
        @Key("IntentionID") String intentionId,
        @Nullable IntentionQueryMatch match,
        @Nullable IntentionQueryCheck check,
        @Nullable IntentionQueryExact exact,
        @Inline QueryOptions options)
        implements AddressedRead {}
