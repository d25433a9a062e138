package dev.praetor.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Manages ACL tokens and policies.
 *
 * {@snippet lang = java :
 * client.acl().putPolicy("orders", "key_prefix \"orders/\" { policy = \"read\" }");
 * AclToken token = client.acl().createToken("the orders service", "orders");
 * }
 *
 * <p>To authenticate this client through an auth method, use {@link PraetorClient.Builder#login}. For roles, auth
 * methods and binding rules, use {@link PraetorClient#request}. Thread-safe.
 */
public interface Acl {
    /**
     * Creates a policy, or replaces the rules of the policy with the same name.
     *
     * @param name the policy name
     * @param rules the rules, in HCL or JSON
     * @return the stored policy
     * @throws RefusedException if the name or rules are invalid
     */
    AclPolicy putPolicy(String name, String rules);

    /**
     * Returns a policy.
     *
     * @param name the policy name
     * @return the policy, or empty if it does not exist
     */
    Optional<AclPolicy> policy(String name);

    /**
     * Lists the policies.
     *
     * @return the policy names, sorted
     */
    List<String> policyNames();

    /**
     * Deletes a policy if it exists.
     *
     * @param name the policy name
     */
    void deletePolicy(String name);

    /**
     * Creates a token that does not expire.
     *
     * @param description a description for operators
     * @param policies the names of existing policies
     * @return the token, with its secret
     */
    AclToken createToken(String description, String... policies);

    /**
     * Creates a token that expires.
     *
     * @param description a description for operators
     * @param ttl the lifetime; by default the servers allow one minute to 24 hours
     * @param policies the names of existing policies
     * @return the token, with its secret
     */
    AclToken createToken(String description, Duration ttl, String... policies);

    /**
     * Returns a token.
     *
     * @param accessorId the token's accessor ID
     * @return the token, or empty if it does not exist
     */
    Optional<AclToken> token(String accessorId);

    /**
     * Returns this client's own token. Requires no permission.
     *
     * @return the token
     * @throws RefusedException if the client has no valid token
     */
    AclToken self();

    /**
     * Lists the tokens.
     *
     * @return the tokens
     */
    List<AclToken> tokens();

    /**
     * Replaces the policies of a token and keeps its roles and identities.
     *
     * @param accessorId the token's accessor ID
     * @param policies the names of existing policies
     * @return the updated token
     * @throws RefusedException if the token does not exist
     */
    AclToken setPolicies(String accessorId, String... policies);

    /**
     * Deletes a token if it exists.
     *
     * @param accessorId the token's accessor ID
     */
    void deleteToken(String accessorId);

    /**
     * Exchanges a credential for a new token, for use elsewhere. This client keeps using its own token.
     *
     * @param authMethod the name of the auth method
     * @param bearerToken the credential, such as a JWT
     * @return the token, with its secret
     * @throws RefusedException if the credential is invalid or matches no binding rule
     */
    AclToken login(String authMethod, String bearerToken);
}
