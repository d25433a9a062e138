package dev.praetor.model.agentless;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Reads one cluster-owned instance. A blocking query waits for a change to the instance, but not to its checks. */
@GoStruct("OwnedInstanceRequest")
public record OwnedInstanceRequest(
        String datacenter,
        @Key("ServiceID") String serviceId,
        @Inline QueryOptions options) implements AddressedRead {}
