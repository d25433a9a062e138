package dev.praetor.model.agentless;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Lists cluster-owned instances. Never blocks.
 *
 * @param serviceName empty for all services
 */
@GoStruct("OwnedListRequest")
public record OwnedListRequest(
        String datacenter,
        String serviceName,
        boolean withChecks,
        @Inline QueryOptions options) implements AddressedRead {}
