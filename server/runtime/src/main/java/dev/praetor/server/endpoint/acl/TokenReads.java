package dev.praetor.server.endpoint.acl;

import dev.praetor.base.Bytes;
import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLServiceIdentity;
import dev.praetor.model.acl.ACLTemplatedPolicy;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchGetRequest;
import dev.praetor.model.acl.ACLTokenBatchResponse;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.ACLTokenListRequest;
import dev.praetor.model.acl.ACLTokenListResponse;
import dev.praetor.model.acl.ACLTokenListStub;
import dev.praetor.model.acl.ACLTokenResponse;
import dev.praetor.model.acl.ExpandedTokenInfo;
import dev.praetor.model.acl.ExpandedTokenInfoCodec;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.PolicyTemplate;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.GrantedRules;
import dev.praetor.server.auth.PermissionsFactory;
import dev.praetor.server.auth.StateTokenResolver;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.GetAclRow;
import dev.praetor.state.acl.GetAclRows;
import dev.praetor.state.acl.ListAclRows;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads tokens (http-api.md rows 27, 29 and 33). Secrets are redacted unless the caller has {@code acl:write}.
 * Thread-safe.
 */
final class TokenReads {

    private static final String HIDDEN = "<hidden>";

    private final AclTools tools;
    private final Watches watches;

    TokenReads(AclTools tools, Watches watches) {
        this.tools = tools;
        this.watches = watches;
    }

    /** Reads a token by secret, which requires no permission, or by accessor ID, which requires {@code acl:read}. */
    Reply<RpcResponse<ACLTokenResponse>> get(ACLTokenGetRequest request, Permissions permissions) {
        boolean bySecret = !request.tokenIdType().equals(ACLTokenGetRequest.ACCESSOR);
        // Client agents resolve tokens with stale reads, which can reach a follower before a new token does.
        boolean missing =
                bySecret && request.options().allowStale() && !StateTokenResolver.has(tools.state(), request.tokenId());
        Reply<Permissions> replicated = missing ? tools.tokens().resolveAsync(request.tokenId()) : null;
        return replicated == null
                ? read(request, bySecret, permissions)
                : replicated
                        .otherwise(cause -> switch (ErrorCode.of(cause)) {
                            case TOKEN_UNVERIFIED, NO_LEADER -> Reply.failed(TokenResolver.unverified());
                            default -> Reply.of(permissions);
                        })
                        .then(_ -> read(request, true, permissions));
    }

    private Reply<RpcResponse<ACLTokenResponse>> read(
            ACLTokenGetRequest request, boolean bySecret, Permissions permissions) {
        if (!bySecret) {
            AclIds.require(request.tokenId(), "token");
        }
        boolean showSecret = bySecret || permissions.allows(Resource.ACL, Access.WRITE, "");
        return watches.read(
                Read.row(
                                new GetAclRow<>(
                                        AclTables.TOKENS,
                                        bySecret ? AclTables.TOKENS_BY_SECRET : null,
                                        request.tokenId()),
                                (token, meta) -> new ACLTokenResponse(
                                        redact(requireUnexpired(token), showSecret),
                                        !showSecret,
                                        request.datacenter(),
                                        request.expanded()
                                                ? expanded(requireUnexpired(token))
                                                : ExpandedTokenInfoCodec.ZERO,
                                        meta))
                        .authorizedFor(permissions),
                request.options());
    }

    private ACLToken requireUnexpired(@Nullable ACLToken token) {
        if (token == null) {
            throw new RpcException(ErrorCode.ACL_OBJECT_NOT_FOUND, "token does not exist: ACL not found");
        }
        if (PermissionsFactory.isExpired(token, tools.now())) {
            throw new RpcException(ErrorCode.TOKEN_NOT_FOUND, "token has expired: ACL not found");
        }
        return token;
    }

    private static ACLToken redact(ACLToken token, boolean showSecret) {
        return showSecret ? token : ACLTokenBuilder.from(token).secretId(HIDDEN).build();
    }

    private ExpandedTokenInfo expanded(ACLToken token) {
        StateSnapshot state = tools.state();
        List<ACLPolicy> policies =
                List.copyOf(GrantedRules.policies(AclLookup.in(state), token).values());
        return new ExpandedTokenInfo(
                policies.isEmpty() ? null : policies,
                token.roles() == null || token.roles().isEmpty()
                        ? null
                        : GrantedRules.roles(AclLookup.in(state), token),
                null,
                null,
                tools.settings().allowByDefault() ? "allow" : "deny",
                tools.settings().downPolicy(),
                tools.nodeName());
    }

    Reply<RpcResponse<ACLTokenListResponse>> list(ACLTokenListRequest request, Permissions permissions) {
        if (!request.policy().isEmpty()) {
            AclIds.require(request.policy(), "token");
        }
        if (!request.role().isEmpty()) {
            AclIds.require(request.role(), "token");
        }
        List<String> links = Stream.of(request.policy(), request.role(), request.authMethod(), request.serviceName())
                .filter(filter -> !filter.isEmpty())
                .toList();
        if (links.size() > 1) {
            throw new RpcException("can only filter by one of policy, role, serviceName, or methodName at a time");
        }
        TokenFilter requested = new TokenFilter(
                request.includeLocal() == request.includeGlobal() ? null : request.includeLocal(),
                request.policy(),
                request.role(),
                request.authMethod(),
                request.serviceName(),
                permissions.allows(Resource.ACL, Access.WRITE, ""));
        return watches.read(
                Read.listing(
                                links.isEmpty()
                                        ? new ListAclRows<>(AclTables.TOKENS, null, requested)
                                        : new ListAclRows<>(
                                                AclTables.TOKENS,
                                                AclTables.TOKENS_BY_LINK,
                                                Bytes.wrap(AclTables.linkKey(links.getFirst())),
                                                requested),
                                (tokens, meta) -> new ACLTokenListResponse(stubs(tokens, requested.secrets()), meta))
                        .authorizedFor(permissions),
                request.options());
    }

    private List<ACLTokenListStub> stubs(List<ACLToken> tokens, boolean secrets) {
        Instant now = tools.now();
        return tokens.stream()
                .filter(token -> !PermissionsFactory.isExpired(token, now))
                .map(token -> stub(token, secrets))
                .toList();
    }

    private static ACLTokenListStub stub(ACLToken token, boolean secrets) {
        return new ACLTokenListStub(
                token.accessorId(),
                secrets ? token.secretId() : HIDDEN,
                token.name(),
                token.description(),
                token.policies(),
                token.roles(),
                token.serviceIdentities(),
                token.nodeIdentities(),
                token.templatedPolicies(),
                token.local(),
                token.authMethod(),
                token.identity(),
                token.identityName(),
                token.expirationTime(),
                token.createTime(),
                token.hash(),
                token.raftIndex());
    }

    /**
     * The filters of a token listing. An empty string matches any token.
     *
     * @param local true for local tokens only, false for global tokens only, {@code null} for both
     * @param secrets whether the caller may see secrets. It filters nothing, but keeps redacted and unredacted
     *     responses from sharing an encoding.
     */
    private record TokenFilter(
            @Nullable Boolean local, String policy, String role, String authMethod, String service, boolean secrets)
            implements Predicate<ACLToken> {

        @Override
        public boolean test(ACLToken token) {
            return (local == null || local == token.local())
                    && (policy.isEmpty() || RoleReads.hasLink(token.policies(), policy))
                    && (role.isEmpty() || RoleReads.hasLink(token.roles(), role))
                    && (authMethod.isEmpty() || authMethod.equalsIgnoreCase(token.authMethod()))
                    && (service.isEmpty()
                            || hasService(token.serviceIdentities())
                            || hasTemplate(token.templatedPolicies()));
        }

        private boolean hasService(@Nullable List<ACLServiceIdentity> identities) {
            for (int i = 0; identities != null && i < identities.size(); i++) {
                if (identities.get(i).serviceName().equalsIgnoreCase(service)) {
                    return true;
                }
            }
            return false;
        }

        private boolean hasTemplate(@Nullable List<ACLTemplatedPolicy> templatedPolicies) {
            return templatedPolicies != null
                    && !templatedPolicies.isEmpty()
                    && templatedPolicies.stream()
                            .anyMatch(templated -> templated
                                            .templateName()
                                            .equals(PolicyTemplate.SERVICE.templateName())
                                    && templated.templateVariables() != null
                                    && templated.templateVariables().name().equalsIgnoreCase(service));
        }
    }

    /** Returns tokens for replication to another datacenter. */
    Reply<RpcResponse<ACLTokenBatchResponse>> batch(ACLTokenBatchGetRequest request, Permissions permissions) {
        boolean showSecret = permissions.allows(Resource.ACL, Access.WRITE, "");
        return watches.read(
                Read.listing(
                                new GetAclRows<>(AclTables.TOKENS, Lists.orEmpty(request.accessorIds())),
                                new Redacting(showSecret),
                                (tokens, meta) -> new ACLTokenBatchResponse(tokens, !showSecret, false, meta))
                        .authorizedFor(permissions),
                request.options());
    }

    /** A rule, so that redacted and unredacted responses do not share an encoding. */
    private record Redacting(boolean showSecret) implements ViewRule<List<ACLToken>, List<ACLToken>> {
        @Override
        public List<ACLToken> apply(List<ACLToken> tokens) {
            return tokens.stream().map(token -> redact(token, showSecret)).toList();
        }
    }
}
