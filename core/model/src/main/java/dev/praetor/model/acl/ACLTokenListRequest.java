package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Lists tokens. An empty filter field matches all tokens.
 *
 * @param policy the ID of a linked policy
 * @param serviceName the name of a service identity
 */
@GoStruct("ACLTokenListRequest")
public record ACLTokenListRequest(
        boolean includeLocal,
        boolean includeGlobal,
        String policy,
        String role,
        String authMethod,
        String serviceName,
        String datacenter,
        @Inline QueryOptions options)
        implements AddressedRead {}
