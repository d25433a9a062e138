package dev.praetor.model.intention;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonSkip;

/**
 * Lists intentions.
 *
 * @param legacy whether to list only the table used before Consul 1.9, which is always empty here
 */
@GoStruct("IntentionListRequest")
public record IntentionListRequest(
        String datacenter, @JsonSkip boolean legacy, @Inline QueryOptions options) implements AddressedRead {}
