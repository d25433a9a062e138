package dev.praetor.model.heartbeat;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Marks a failed member as left.
 *
 * @param prune whether to remove it from the member list entirely
 */
@GoStruct("ForceLeaveRequest")
public record ForceLeaveRequest(
        String datacenter,
        String node,
        boolean prune,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
