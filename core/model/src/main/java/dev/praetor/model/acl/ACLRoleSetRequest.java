package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Creates or replaces a role. */
@GoStruct("ACLRoleSetRequest")
public record ACLRoleSetRequest(
        ACLRole role, String datacenter, @Inline WriteRequest writeRequest) implements AddressedWrite {}
