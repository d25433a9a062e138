package dev.praetor.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An ACL token.
 *
 * {@snippet lang = java :
 * AclToken token = client.acl().self();
 * System.out.println(token.accessorId() + " has the policies " + token.policies());
 * }
 *
 * @param accessorId the public ID, used to manage the token
 * @param secretId the secret, used to authenticate; {@code <hidden>} if the caller may not read it
 * @param description the description; may be empty
 * @param policies the names of the linked policies
 * @param expiration when the token expires, or empty if it does not
 */
public record AclToken(
        String accessorId, String secretId, String description, List<String> policies, Optional<Instant> expiration) {
    /** Creates a token with an immutable copy of the policy names. */
    public AclToken {
        policies = List.copyOf(policies);
    }

    /** Returns the accessor ID. Omits the secret. */
    @Override
    public String toString() {
        return "token " + accessorId;
    }
}
