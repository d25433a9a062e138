package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Raft command that writes tokens.
 *
 * @param cas whether each token's index must match the stored version
 * @param allowMissingLinks whether to accept links to policies and roles that do not exist yet
 * @param prohibitUnprivileged whether to reject a token without permissions, as a login does
 * @param fromReplication whether the tokens come from the primary datacenter
 */
@GoStruct("ACLTokenBatchSetRequest")
public record ACLTokenBatchSetRequest(
        @Nullable List<ACLToken> tokens,
        @Key("CAS") boolean cas,
        boolean allowMissingLinks,
        boolean prohibitUnprivileged,
        boolean fromReplication) {

    /** Returns the request that writes one token unconditionally. Its links must exist. */
    public static ACLTokenBatchSetRequest of(ACLToken token) {
        return new ACLTokenBatchSetRequest(List.of(token), false, false, false, false);
    }
}
