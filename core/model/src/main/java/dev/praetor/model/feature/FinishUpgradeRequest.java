package dev.praetor.model.feature;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Requests that the cluster version be raised to the newest. */
@GoStruct("FinishUpgradeRequest")
public record FinishUpgradeRequest(
        String datacenter, @Inline WriteRequest writeRequest) implements AddressedWrite {}
