package dev.praetor.server.endpoint.acl;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.auth.PermissionsFactory;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.Uuids;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.Builtin;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates, updates, clones and deletes tokens (http-api.md rows 28 and 30 to 32). Thread-safe. */
final class TokenWriter {

    private final AclTools tools;
    private final Links links;

    TokenWriter(AclTools tools) {
        this.tools = tools;
        this.links = new Links(tools);
    }

    Reply<RpcResponse<ACLToken>> set(ACLTokenSetRequest request, Permissions permissions) {
        ACLToken token = request.aclToken();
        if (token.local()) {
            tools.requireTokens("Local tokens are disabled");
        }
        if (token.accessorId().isEmpty() || request.create()) {
            return create(token, false);
        }
        return write(prepareUpdate(token), false);
    }

    /**
     * Creates a token, generating any IDs that were not given.
     *
     * @param login whether the token comes from a login, in which case it may name an auth method and must grant
     *     something
     */
    Reply<RpcResponse<ACLToken>> create(ACLToken token, boolean login) {
        String accessor = validateOrGenerateId(token.accessorId(), "AccessorID");
        String secret = validateOrGenerateId(token.secretId(), "SecretID");
        Instant now = tools.now();
        Instant expiresAt = expiration(token, now);
        if (!login && !token.authMethod().isEmpty()) {
            throw new RpcException("AuthMethod field is disallowed outside of login");
        }
        if (!login && !(token.identity().isEmpty() && token.identityName().isEmpty())) {
            throw new RpcException("Identity and IdentityName are disallowed outside of login");
        }
        return write(
                ACLTokenBuilder.from(token)
                        .accessorId(accessor)
                        .secretId(secret)
                        .createTime(now)
                        .expirationTime(expiresAt)
                        .expirationTtl(Duration.ZERO)
                        .build(),
                login);
    }

    private String validateOrGenerateId(String id, String field) {
        if (id.isEmpty()) {
            return tools.newId();
        }
        if (id.startsWith(Builtin.RESERVED)) {
            throw new RpcException(
                    "Invalid Token: " + field + " - UUIDs with the prefix \"" + Builtin.RESERVED + "\" are reserved");
        }
        if (!Uuids.isValid(id)) {
            throw new RpcException("Invalid Token: " + field + " - not a valid UUID");
        }
        if (tools.isTaken(id)) {
            throw new RpcException("Invalid Token: " + field + " is already in use");
        }
        return id;
    }

    private @Nullable Instant expiration(ACLToken token, Instant now) {
        Duration ttl = token.expirationTtl();
        if (ttl.isNegative()) {
            throw new RpcException("Token Expiration TTL '" + GoDuration.format(ttl) + "' should be > 0");
        }
        if (ttl.isPositive() && token.expirationTime() != null) {
            throw new RpcException("Token Expiration TTL and Expiration Time cannot both be set");
        }
        Instant expiresAt = ttl.isPositive() ? now.plus(ttl) : token.expirationTime();
        if (expiresAt == null) {
            return null;
        }
        if (expiresAt.isBefore(now)) {
            throw new RpcException("ExpirationTime cannot be before CreateTime");
        }
        Duration minTtl = tools.settings().minTokenTtl();
        Duration remaining = Duration.between(now, expiresAt);
        if (remaining.compareTo(minTtl) < 0) {
            throw new RpcException("ExpirationTime cannot be less than " + GoDuration.format(minTtl)
                    + " in the future (was " + GoDuration.format(remaining) + ")");
        }
        return expiresAt;
    }

    /** Validates an update and copies the immutable fields from the stored token. */
    private ACLToken prepareUpdate(ACLToken token) {
        if (!Uuids.isValid(token.accessorId())) {
            throw new RpcException("AccessorID is not a valid UUID");
        }
        ACLToken existing = findUnexpired(token.accessorId());
        if (existing == null) {
            throw new RpcException("Cannot find token \"" + token.accessorId() + "\"");
        }
        if (changes(token.secretId(), existing.secretId())) {
            throw new RpcException("Changing a token's SecretID is not permitted");
        }
        if (!token.accessorId().equals(existing.accessorId())) {
            throw new RpcException("Failed to apply token write request: The ACL Token AccessorID field is immutable");
        }
        if (token.local() != existing.local()) {
            throw new RpcException("Cannot toggle local mode of " + token.accessorId());
        }
        if (changes(token.identity(), existing.identity()) || changes(token.identityName(), existing.identityName())) {
            throw new RpcException("Cannot change Identity or IdentityName of " + token.accessorId());
        }
        if (changes(token.authMethod(), existing.authMethod())) {
            throw new RpcException("Cannot change AuthMethod of " + token.accessorId());
        }
        boolean expirationChanged =
                token.expirationTime() != null && !Objects.equals(token.expirationTime(), existing.expirationTime());
        if (!token.expirationTtl().isZero() || expirationChanged) {
            throw new RpcException("Cannot change expiration time of " + token.accessorId());
        }
        return ACLTokenBuilder.from(token)
                .secretId(existing.secretId())
                .authMethod(existing.authMethod())
                .identity(existing.identity())
                .identityName(existing.identityName())
                .expirationTime(existing.expirationTime())
                .createTime(existing.createTime())
                .build();
    }

    /** An update may omit an immutable field. */
    private static boolean changes(String requested, String stored) {
        return !requested.isEmpty() && !requested.equals(stored);
    }

    private @Nullable ACLToken findUnexpired(String accessor) {
        ACLToken token = tools.find(AclTables.TOKENS, accessor);
        return token == null || PermissionsFactory.isExpired(token, tools.now()) ? null : token;
    }

    private Reply<RpcResponse<ACLToken>> write(ACLToken token, boolean login) {
        IdentityRules identities = new IdentityRules(IdentityRules.Owner.TOKEN, token.local());
        ACLToken written = ContentHash.with(ACLTokenBuilder.from(token)
                .roles(links.roles(token.roles()))
                .policies(links.policies(token.policies(), true))
                .serviceIdentities(identities.services(token.serviceIdentities()))
                .nodeIdentities(identities.nodes(token.nodeIdentities()))
                .templatedPolicies(identities.templated(token.templatedPolicies()))
                .build());
        return tools.write(
                MessageType.ACL_TOKEN_SET,
                new ACLTokenBatchSetRequest(List.of(written), false, login, login, false),
                "token write",
                AclTables.TOKENS,
                written.accessorId());
    }

    /** Creates a token with the same links as another token. */
    Reply<RpcResponse<ACLToken>> clone(ACLTokenSetRequest request, Permissions permissions) {
        ACLToken source = findUnexpired(request.aclToken().accessorId());
        if (source == null) {
            throw new RpcException(ErrorCode.ACL_OBJECT_NOT_FOUND, "token does not exist: ACL not found");
        }
        if (tools.isWrittenInPrimary(source)) {
            return tools.forwardToPrimary(
                    AclMethods.TOKEN_CLONE,
                    AclMethods.withDatacenter(request, tools.primary().name()));
        }
        if (!source.authMethod().isEmpty()) {
            throw new RpcException("Cannot clone a token created from an auth method");
        }
        String name = request.aclToken().name();
        String description = request.aclToken().description();
        return create(
                ACLTokenBuilder.from(source)
                        .accessorId("")
                        .secretId("")
                        .name(name.isEmpty() ? source.name() : name)
                        .description(description.isEmpty() ? source.description() : description)
                        .build(),
                false);
    }

    Reply<RpcResponse<String>> delete(ACLTokenDeleteRequest request, Permissions permissions) {
        String accessor = request.tokenId();
        if (!Uuids.isValid(accessor)) {
            throw new RpcException("Accessor ID is missing or an invalid UUID");
        }
        if (accessor.equals(Builtin.ANONYMOUS_ACCESSOR)) {
            throw new RpcException("Delete operation not permitted on the anonymous token");
        }
        ACLToken existing = tools.find(AclTables.TOKENS, accessor);
        if (existing != null
                && existing.secretId().equals(request.writeRequest().token())) {
            throw new RpcException("Deletion of the request's authorization token is not permitted");
        }
        if (tools.isWrittenInPrimary(existing)) {
            return tools.forwardToPrimary(
                    AclMethods.TOKEN_DELETE,
                    AclMethods.withDatacenter(request, tools.primary().name()));
        }
        ACLToken token = tools.requireExisting(AclTables.TOKENS, accessor, "token");
        return remove(token).map(_ -> Responses.unshared(accessor));
    }

    Reply<?> remove(ACLToken token) {
        return tools.propose(
                MessageType.ACL_TOKEN_DELETE,
                new ACLTokenBatchDeleteRequest(List.of(token.accessorId())),
                "token delete");
    }
}
