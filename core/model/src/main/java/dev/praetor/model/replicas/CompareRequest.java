package dev.praetor.model.replicas;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Requests a comparison of the replicas.
 *
 * @param minIndex 0 for a new comparison; to keep waiting, the index of a {@linkplain ReplicaReport#RUNNING running} report
 */
@GoStruct("ReplicaCompareRequest")
public record CompareRequest(
        String datacenter, long minIndex, @Inline WriteRequest writeRequest) implements AddressedWrite {}
