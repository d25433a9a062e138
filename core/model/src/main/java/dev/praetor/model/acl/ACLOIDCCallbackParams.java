package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;

/** The parameters that complete an OIDC login. The state and code come from the identity provider's redirect. */
@GoStruct("ACLOIDCCallbackParams")
public record ACLOIDCCallbackParams(String authMethod, String state, String code, String clientNonce) {

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "ACLOIDCCallbackParams[authMethod=" + authMethod + "]";
    }
}
