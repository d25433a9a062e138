package dev.praetor.server.endpoint.praetor;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.acl.rule.AccessCheck;
import dev.praetor.model.acl.rule.AccessExplainer;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.explain.ExplainAccessRequest;
import dev.praetor.model.explain.ExplainLimits;
import dev.praetor.model.explain.ExplainedAccess;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.PermissionsFactory;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.Builtin;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Explains which rule allows or denies a token's access, and which rule is missing. */
public final class ExplainAccess implements ServiceMethod<ExplainAccessRequest, List<ExplainedAccess>> {

    private static final String LISTING =
            " A listing returns the keys that the token can read, because acl.enable_key_list_policy is off.";

    private final Watches watches;
    private final AclSettings settings;
    private final Clock clock;
    private final PermissionsFactory factory;

    public ExplainAccess(Watches watches, AclSettings settings, Clock clock, String datacenter) {
        this.watches = watches;
        this.settings = settings;
        this.clock = clock;
        this.factory = new PermissionsFactory(datacenter, settings.allowByDefault());
    }

    @Override
    public Reply<RpcResponse<List<ExplainedAccess>>> call(ExplainAccessRequest request, Permissions permissions) {
        boolean ownToken = request.accessorId().isEmpty();
        List<ACLAuthorizationRequest> requests = request.requests() == null ? List.of() : request.requests();
        try {
            ExplainLimits.check(requests);
        } catch (IllegalArgumentException tooLarge) {
            throw new RpcException(String.valueOf(tooLarge.getMessage()));
        }
        return watches.once(
                state -> {
                    Function<AccessCheck, AccessReason> reasons =
                            ownToken ? forOwnToken(request, permissions, state) : forOtherToken(request, state);
                    return Responses.unshared(requests.stream()
                            .map(check -> explain(check, reasons))
                            .toList());
                },
                request.options());
    }

    private ExplainedAccess explain(ACLAuthorizationRequest requested, Function<AccessCheck, AccessReason> reasons) {
        AccessCheck request;
        try {
            request = AccessCheck.of(requested);
        } catch (IllegalArgumentException e) {
            throw new RpcException(String.valueOf(e.getMessage()));
        }
        AccessCheck enforced = settings.keyList() ? request : request.withoutListPolicy();
        AccessReason reason = reasons.apply(enforced);
        return new ExplainedAccess(
                requested.resource(),
                requested.segment(),
                requested.access(),
                reason.allowed(),
                reason.sentence() + (settings.enabled() && !enforced.equals(request) ? LISTING : ""),
                reason.policy(),
                reason.rule(),
                reason.missing());
    }

    private Function<AccessCheck, AccessReason> forOwnToken(
            ExplainAccessRequest request, Permissions permissions, StateSnapshot state) {
        if (!settings.enabled()) {
            return _ -> AccessReason.fixed(true, "ACLs are disabled, so every request is allowed.");
        }
        String secret = request.options().token();
        boolean anonymous = secret.isEmpty() || secret.equals(Builtin.ANONYMOUS_SECRET);
        ACLToken token = state.table(AclTables.TOKENS)
                .rows(AclTables.TOKENS_BY_SECRET)
                .get(AclTables.secretKey(anonymous ? Builtin.ANONYMOUS_SECRET : secret));
        if (token == null && !anonymous) {
            return check -> AccessReason.fixed(
                    check.isAllowedBy(permissions.authorizer()),
                    "This is an agent recovery token. Its permissions are fixed.");
        }
        AccessExplainer explainer = explainer(state, token);
        return check -> AccessReason.of(check.resource(), explainer.explain(check), anonymous);
    }

    private Function<AccessCheck, AccessReason> forOtherToken(ExplainAccessRequest request, StateSnapshot state) {
        ACLToken token = state.table(AclTables.TOKENS).rows().get(AclTables.key(request.accessorId()));
        if (token == null) {
            throw new RpcException(ErrorCode.ACL_OBJECT_NOT_FOUND, "Requested token does not exist: ACL not found");
        }
        if (PermissionsFactory.isExpired(token, Instant.ofEpochMilli(clock.wallMillis()))) {
            return _ -> AccessReason.fixed(false, "The token has expired.");
        }
        AccessExplainer explainer = explainer(state, token);
        return check -> AccessReason.of(check.resource(), explainer.explain(check), false);
    }

    /**
     * @param token {@code null} for the anonymous token before the cluster has created it
     */
    private AccessExplainer explainer(StateSnapshot state, @Nullable ACLToken token) {
        return token == null
                ? new AccessExplainer(List.of(), settings.allowByDefault())
                : factory.explainer(AclLookup.in(state), token);
    }
}
