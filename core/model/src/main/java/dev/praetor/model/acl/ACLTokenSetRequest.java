package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Creates, replaces or clones a token.
 *
 * @param create whether the token must be new
 */
@GoStruct("ACLTokenSetRequest")
public record ACLTokenSetRequest(
        @Key("ACLToken") ACLToken aclToken,
        boolean create,
        String datacenter,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
