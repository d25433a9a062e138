package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that start an OIDC login.
 *
 * @param clientNonce a secret that the client must repeat in the callback; may be empty
 * @param meta added to the description of the new token
 */
@GoStruct("ACLOIDCAuthURLParams")
public record ACLOIDCAuthURLParams(
        String authMethod,
        @Key("RedirectURI") String redirectUri,
        String clientNonce,
        @OmitEmpty @Nullable Map<String, String> meta) {

    /** Omits the nonce. */
    @Override
    public String toString() {
        return "ACLOIDCAuthURLParams[authMethod=" + authMethod + "]";
    }
}
