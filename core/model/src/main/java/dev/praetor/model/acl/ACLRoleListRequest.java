package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Lists roles.
 *
 * @param policy restricts the list to roles linked to this policy ID; empty for all
 */
@GoStruct("ACLRoleListRequest")
public record ACLRoleListRequest(
        String policy, String datacenter, @Inline QueryOptions options) implements AddressedRead {}
