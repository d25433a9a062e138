package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Reads a token.
 *
 * @param tokenIdType {@code secret} or {@code accessor}
 * @param expanded whether to include the token's effective policies and roles
 */
@GoStruct("ACLTokenGetRequest")
public record ACLTokenGetRequest(
        @Key("TokenID") String tokenId,
        @Key("TokenIDType") String tokenIdType,
        boolean expanded,
        String datacenter,
        @Inline QueryOptions options)
        implements AddressedRead {

    public static final String SECRET = "secret";
    public static final String ACCESSOR = "accessor";

    /** Omits the secret. */
    @Override
    public String toString() {
        return "ACLTokenGetRequest[tokenIdType=" + tokenIdType + "]";
    }
}
