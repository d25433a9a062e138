package dev.praetor.model.heartbeat;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Requests the agents without gossip, in the order of their names.
 *
 * @param after the previous page's {@link MemberPage#next}, or empty
 * @param withPool whether to add the members of the LAN pool
 */
@GoStruct("MemberPageRequest")
public record MemberPageRequest(
        String datacenter,
        String after,
        boolean withPool,
        @Inline QueryOptions options) implements AddressedRead {}
