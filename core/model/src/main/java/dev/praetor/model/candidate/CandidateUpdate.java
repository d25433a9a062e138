package dev.praetor.model.candidate;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Renews a candidate, or cancels it.
 *
 * @param reason the name of a {@link CancelReason}
 */
@GoStruct("CandidateUpdate")
public record CandidateUpdate(
        String datacenter,
        @Key("ID") String id,
        boolean cancel,
        @Addition String reason,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {}
