package dev.praetor.model.acl;

import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Requests the initial management token.
 *
 * @param bootstrapSecret the token's secret; empty to generate one
 */
@GoStruct("ACLInitialTokenBootstrapRequest")
public record ACLInitialTokenBootstrapRequest(
        String bootstrapSecret, String datacenter, @Inline QueryOptions options) {

    /** Omits the secret. */
    @Override
    public String toString() {
        return "ACLInitialTokenBootstrapRequest[datacenter=" + datacenter + "]";
    }
}
