package dev.praetor.client.admin;

import dev.praetor.client.Acl;
import dev.praetor.client.AclPolicy;
import dev.praetor.client.AclToken;
import dev.praetor.client.RefusedException;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.json.DurationText;
import dev.praetor.client.json.Fields;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Implements {@link Acl} on the HTTP API. Immutable. */
public record ClientAcl(Cluster cluster) implements Acl {
    private static final String POLICY = "/v1/acl/policy";
    private static final String TOKEN = "/v1/acl/token";

    @Override
    public AclPolicy putPolicy(String name, String rules) {
        Optional<Fields> stored = findPolicy(cluster.withStale(false), name);
        Map<Object, Object> body =
                new HashMap<>(stored.<Map<?, ?>>map(Fields::tree).orElse(Map.of("Name", name)));
        body.put("Rules", rules);
        String path = POLICY + stored.map(policy -> "/" + policy.text("ID")).orElse("");
        return toPolicy(write(path, body));
    }

    private Fields write(String path, Map<?, ?> body) {
        return cluster.call(Request.json("PUT", path, body), RetryPolicy.NEVER).object();
    }

    @Override
    public Optional<AclPolicy> policy(String name) {
        return findPolicy(cluster, name).map(ClientAcl::toPolicy);
    }

    private static Optional<Fields> findPolicy(Cluster cluster, String name) {
        return find(cluster, POLICY + "/name/" + Request.segment(name));
    }

    /** Agents respond with "ACL not found" both for a missing token and for an unknown caller. */
    private static Optional<Fields> find(Cluster cluster, String path) {
        Request read = Request.get(path);
        AgentResponse response = cluster.send(read, RetryPolicy.ALWAYS);
        if (response.isUnknownToken()) {
            // If the caller's token is the unknown one, this throws or logs in again.
            cluster.call(Request.get(TOKEN + "/self"), RetryPolicy.ALWAYS);
            response = cluster.send(read, RetryPolicy.ALWAYS);
        }
        return response.isNotFound() || response.isUnknownToken()
                ? Optional.empty()
                : Optional.of(response.requireSuccess(read).object());
    }

    private static AclPolicy toPolicy(Fields policy) {
        return new AclPolicy(policy.text("ID"), policy.text("Name"), policy.text("Description"), policy.text("Rules"));
    }

    @Override
    public List<String> policyNames() {
        return cluster.call(Request.get("/v1/acl/policies"), RetryPolicy.ALWAYS).objects().stream()
                .map(policy -> policy.text("Name"))
                .sorted()
                .toList();
    }

    @Override
    public void deletePolicy(String name) {
        findPolicy(cluster.withStale(false), name).ifPresent(policy -> delete(POLICY + "/" + policy.text("ID")));
    }

    private void delete(String path) {
        Request delete = Request.delete(path);
        AgentResponse response = cluster.send(delete, RetryPolicy.NEVER);
        if (!response.isNotFound()) {
            response.requireConfirmation(delete);
        }
    }

    @Override
    public AclToken createToken(String description, String... policies) {
        return toToken(write(TOKEN, Map.of("Description", description, "Policies", links(policies))));
    }

    @Override
    public AclToken createToken(String description, Duration ttl, String... policies) {
        if (ttl.isNegative() || ttl.isZero()) {
            throw new IllegalArgumentException("The token lifetime must be positive, got " + ttl + ".");
        }
        return toToken(write(
                TOKEN,
                Map.of(
                        "Description",
                        description,
                        "Policies",
                        links(policies),
                        "ExpirationTTL",
                        DurationText.write(ttl))));
    }

    private static List<Map<String, String>> links(String... policies) {
        return Arrays.stream(policies).map(name -> Map.of("Name", name)).toList();
    }

    @Override
    public Optional<AclToken> token(String accessorId) {
        return find(cluster, tokenPath(accessorId)).map(ClientAcl::toToken);
    }

    private static String tokenPath(String accessorId) {
        return TOKEN + "/" + Request.segment(accessorId);
    }

    @Override
    public AclToken self() {
        return toToken(
                cluster.call(Request.get(TOKEN + "/self"), RetryPolicy.ALWAYS).object());
    }

    @Override
    public List<AclToken> tokens() {
        return cluster.call(Request.get("/v1/acl/tokens"), RetryPolicy.ALWAYS).objects().stream()
                .map(ClientAcl::toToken)
                .toList();
    }

    @Override
    public AclToken setPolicies(String accessorId, String... policies) {
        // The message omits the ID, in case the caller passed the secret by mistake.
        Fields stored = find(cluster.withStale(false), tokenPath(accessorId))
                .orElseThrow(() -> new RefusedException("No token has this accessor ID."));
        Map<Object, Object> body = new HashMap<>(stored.tree());
        body.remove("SecretID");
        body.put("Policies", links(policies));
        return toToken(write(tokenPath(accessorId), body));
    }

    @Override
    public void deleteToken(String accessorId) {
        delete(tokenPath(accessorId));
    }

    @Override
    public AclToken login(String authMethod, String bearerToken) {
        return toToken(Login.send(
                cluster.calls(),
                cluster.inDatacenter(Login.request(authMethod, bearerToken)),
                bearerToken,
                RetryPolicy.NEVER));
    }

    private static AclToken toToken(Fields token) {
        return new AclToken(
                token.text("AccessorID"),
                token.text("SecretID"),
                token.text("Description"),
                token.objects("Policies").stream()
                        .map(link -> link.text("Name"))
                        .toList(),
                Optional.of(token.text("ExpirationTime"))
                        .filter(time -> !time.isEmpty())
                        .map(time -> OffsetDateTime.parse(time).toInstant()));
    }
}
