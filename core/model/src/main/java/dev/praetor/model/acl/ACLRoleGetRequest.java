package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Reads a role by ID or name. */
@GoStruct("ACLRoleGetRequest")
public record ACLRoleGetRequest(
        @Key("RoleID") String roleId,
        String roleName,
        String datacenter,
        @Inline QueryOptions options) implements AddressedRead {}
