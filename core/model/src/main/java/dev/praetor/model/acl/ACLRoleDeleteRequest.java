package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Removes a role. */
@GoStruct("ACLRoleDeleteRequest")
public record ACLRoleDeleteRequest(
        @Key("RoleID") String roleId,
        String datacenter,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
