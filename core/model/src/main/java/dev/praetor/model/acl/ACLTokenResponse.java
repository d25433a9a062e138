package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/**
 * The response to a token lookup.
 *
 * @param redacted whether the secret was hidden from the caller
 * @param sourceDatacenter the datacenter that served the read
 * @param expanded the effective policies and roles, if requested
 */
@GoStruct("ACLTokenResponse")
public record ACLTokenResponse(
        @Nullable ACLToken token,
        boolean redacted,
        String sourceDatacenter,
        @Inline ExpandedTokenInfo expanded,
        @Inline QueryMeta meta) {}
