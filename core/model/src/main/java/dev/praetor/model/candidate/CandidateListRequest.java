package dev.praetor.model.candidate;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Lists the candidates whose prefixes overlap a prefix.
 *
 * @param ended whether to include those that ended recently
 */
@GoStruct("CandidateListRequest")
public record CandidateListRequest(
        String datacenter,
        Bytes prefix,
        boolean ended,
        @Inline QueryOptions options) implements AddressedRead {}
