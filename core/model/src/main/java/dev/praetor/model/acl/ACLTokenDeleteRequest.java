package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Deletes a token by accessor ID. */
@GoStruct("ACLTokenDeleteRequest")
public record ACLTokenDeleteRequest(
        @Key("TokenID") String tokenId,
        String datacenter,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
