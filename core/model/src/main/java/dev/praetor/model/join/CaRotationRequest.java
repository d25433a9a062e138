package dev.praetor.model.join;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Starts a rotation of the cluster CA, unless one is in progress. */
@GoStruct("CaRotationRequest")
public record CaRotationRequest(
        String datacenter,
        CaRotationOptions rotation,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
