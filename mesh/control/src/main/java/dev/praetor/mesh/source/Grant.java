package dev.praetor.mesh.source;

import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.protocol.auth.Permissions;
import org.jspecify.annotations.Nullable;

/**
 * A resolved token.
 *
 * @param audience equal for all tokens whose reads return the same results
 */
public record Grant(String token, Permissions permissions, Audience audience) {

    /**
     * The tokens that may share inputs and resources.
     *
     * @param local whether the tokens are valid only in this datacenter, and so are anonymous in others
     * @param onlyToken the one token in this audience, or {@code null} if it has all with these permissions
     */
    public record Audience(
            Authorizer authorizer, boolean local, @Nullable String onlyToken) {

        /** Omits the token. */
        @Override
        public String toString() {
            return "Audience";
        }
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "Grant[" + permissions.accessorId() + "]";
    }
}
