package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a login.
 *
 * @param bearerToken the credential; never appears in logs or errors
 * @param meta added to the description of the new token
 */
@GoStruct("ACLLoginParams")
public record ACLLoginParams(
        String authMethod,
        String bearerToken,
        @OmitEmpty @Nullable Map<String, String> meta) {

    /** Omits the credential. */
    @Override
    public String toString() {
        return "ACLLoginParams[authMethod=" + authMethod + "]";
    }
}
