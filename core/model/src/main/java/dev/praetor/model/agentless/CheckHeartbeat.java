package dev.praetor.model.agentless;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Updates a cluster-owned TTL check. */
@GoStruct("CheckHeartbeat")
public record CheckHeartbeat(
        String datacenter,
        @Key("CheckID") String checkId,
        String status,
        String output,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {}
