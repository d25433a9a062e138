package dev.praetor.model.agentless;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Removes a cluster-owned instance or check. With both IDs, it removes the check if the instance has it. */
@GoStruct("ClusterDeregistration")
public record ClusterDeregistration(
        String datacenter,
        @Key("ServiceID") String serviceId,
        @Key("CheckID") String checkId,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {}
