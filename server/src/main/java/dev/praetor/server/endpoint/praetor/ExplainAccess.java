package dev.praetor.server.endpoint.praetor;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.acl.ACLAuthorizationRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.AccessCheck;
import dev.praetor.model.acl.rule.AccessExplainer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.explain.ExplainAccessRequest;
import dev.praetor.model.explain.ExplainLimits;
import dev.praetor.model.explain.ExplainedAccess;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.AclSettings;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.auth.PermissionsFactory;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;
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

    private final Watches watches;
    private final AclSettings settings;
    private final Clock clock;
    private final PermissionsFactory granted;

    public ExplainAccess(Watches watches, AclSettings settings, Clock clock, String datacenter) {
        this.watches = watches;
        this.settings = settings;
        this.clock = clock;
        this.granted = new PermissionsFactory(datacenter, settings.allowByDefault());
    }

    @Override
    public Reply<RpcResponse<List<ExplainedAccess>>> call(ExplainAccessRequest request, Permissions rights) {
        boolean own = request.accessorId().isEmpty();
        if (!own) {
            rights.require(Resource.ACL, Access.READ);
        }
        List<ACLAuthorizationRequest> questions = request.requests() == null ? List.of() : request.requests();
        try {
            ExplainLimits.check(questions);
        } catch (IllegalArgumentException tooLarge) {
            throw new RpcException(String.valueOf(tooLarge.getMessage()));
        }
        return watches.once(
                state -> {
                    Function<AccessCheck, AccessReason> reasons =
                            own ? ofOwn(request, rights, state) : ofOther(request, state);
                    return Answers.own(questions.stream()
                            .map(question -> explained(question, reasons))
                            .toList());
                },
                request.options());
    }

    private static ExplainedAccess explained(
            ACLAuthorizationRequest asked, Function<AccessCheck, AccessReason> reasons) {
        AccessCheck question;
        try {
            question = AccessCheck.of(asked);
        } catch (IllegalArgumentException wrong) {
            throw new RpcException(String.valueOf(wrong.getMessage()));
        }
        AccessReason reason = reasons.apply(question);
        return new ExplainedAccess(
                asked.resource(),
                asked.segment(),
                asked.access(),
                reason.allowed(),
                reason.sentence(),
                reason.policy(),
                reason.rule(),
                reason.missing());
    }

    private Function<AccessCheck, AccessReason> ofOwn(
            ExplainAccessRequest request, Permissions rights, StateSnapshot state) {
        if (!settings.enabled()) {
            return _ -> AccessReason.fixed(true, "ACLs are disabled, so every request is allowed.");
        }
        String secret = request.options().token();
        boolean anonymous = secret.isEmpty() || secret.equals(Builtin.ANONYMOUS_SECRET);
        ACLToken token = state.table(AclTables.TOKENS)
                .rows(AclTables.TOKENS_BY_SECRET)
                .get(AclTables.secretKey(anonymous ? Builtin.ANONYMOUS_SECRET : secret));
        if (token == null && !anonymous) {
            return question -> AccessReason.fixed(
                    question.isAllowedBy(rights.authorizer()),
                    "This is an agent recovery token. Its permissions are fixed.");
        }
        AccessExplainer explainer = explainer(state, token);
        return question -> AccessReason.of(explainer.explain(question), anonymous);
    }

    private Function<AccessCheck, AccessReason> ofOther(ExplainAccessRequest request, StateSnapshot state) {
        ACLToken token = state.table(AclTables.TOKENS).rows().get(AclTables.key(request.accessorId()));
        if (token == null) {
            throw new RpcException("Requested token does not exist: ACL not found");
        }
        if (PermissionsFactory.isExpired(token, Instant.ofEpochMilli(clock.wallMillis()))) {
            return _ -> AccessReason.fixed(false, "The token has expired.");
        }
        AccessExplainer explainer = explainer(state, token);
        return question -> AccessReason.of(explainer.explain(question), false);
    }

    /**
     * @param token {@code null} for the anonymous token before the cluster has created it
     */
    private AccessExplainer explainer(StateSnapshot state, @Nullable ACLToken token) {
        return token == null
                ? new AccessExplainer(List.of(), settings.allowByDefault())
                : granted.explainer(AclLookup.in(state), token);
    }
}
