package dev.praetor.model.explain;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Requests an explanation of why a node or instance is in the catalog.
 *
 * @param serviceId an instance on the node; empty for the node itself
 */
@GoStruct("ExplainListingRequest")
public record ExplainListingRequest(
        String datacenter,
        String node,
        @Key("ServiceID") String serviceId,
        @Inline QueryOptions options) implements AddressedRead {}
