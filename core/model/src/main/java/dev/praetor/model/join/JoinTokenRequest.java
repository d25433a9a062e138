package dev.praetor.model.join;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.time.Duration;

/**
 * Creates, lists or deletes join tokens.
 *
 * @param id the token to delete
 */
@GoStruct("JoinTokenRequest")
public record JoinTokenRequest(
        String datacenter,
        @Key("ID") String id,
        boolean server,
        @Key("TTL") Duration ttl,
        int uses,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {}
