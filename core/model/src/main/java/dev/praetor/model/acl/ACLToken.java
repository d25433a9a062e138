package dev.praetor.model.acl;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An ACL token (semantics.md 11.4).
 *
 * @param accessorId a UUID that identifies the token without granting its permissions
 * @param secretId the UUID that requests carry
 * @param name an optional label, which need not be unique
 * @param local whether the token is valid only in its own datacenter
 * @param authMethod the auth method that issued the token, or empty
 * @param identity the person or workload that logged in, as {@code METHOD:SUBJECT}, or empty. Only a login sets it
 * @param identityName a readable name for the identity, such as an email address, or empty. It need not be unique
 * @param expirationTime when the token expires; {@code null} for never
 * @param expirationTtl sets the expiration time in a request; zero in stored tokens
 * @param hash covers all mutable fields
 */
@GoStruct(value = "ACLToken", ownDecoder = true)
public record ACLToken(
        @Key("AccessorID") String accessorId,
        @Key("SecretID") String secretId,
        @Addition(json = true) @OmitEmpty String name,
        String description,
        @OmitEmpty @Nullable List<ACLLink> policies,
        @OmitEmpty @Nullable List<ACLLink> roles,
        @OmitEmpty @Nullable List<ACLServiceIdentity> serviceIdentities,
        @OmitEmpty @Nullable List<ACLNodeIdentity> nodeIdentities,
        @OmitEmpty @Nullable List<ACLTemplatedPolicy> templatedPolicies,
        boolean local,
        @OmitEmpty String authMethod,
        @Addition(json = true) @OmitEmpty String identity,
        @Addition(json = true) @OmitEmpty String identityName,
        @OmitEmpty @Nullable Instant expirationTime,
        @Key("ExpirationTTL") @OmitEmpty Duration expirationTtl,
        Instant createTime,
        @Nullable Bytes hash,
        @Inline RaftIndex raftIndex) {

    /** The secret of the token that applies to requests without one. */
    public static final String ANONYMOUS_SECRET = "anonymous";

    /** Omits the secret. */
    @Override
    public String toString() {
        return "ACLToken[accessorId=" + accessorId + "]";
    }
}
