package dev.praetor.protocol;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.join.JoinRequest;
import dev.praetor.model.join.JoinRequestCodec;
import dev.praetor.model.join.JoinResponse;
import dev.praetor.model.join.JoinResponseCodec;
import dev.praetor.model.join.JoinTokenInfo;
import dev.praetor.model.join.JoinTokenInfoCodec;
import dev.praetor.model.join.JoinTokenList;
import dev.praetor.model.join.JoinTokenListCodec;
import dev.praetor.model.join.JoinTokenRequest;
import dev.praetor.model.join.JoinTokenRequestCodec;
import dev.praetor.model.join.NodeProof;
import dev.praetor.model.join.NodeProofCodec;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.removal.RemoveRequestCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods behind {@code join-token}, {@code join} and certificate renewal. */
public final class JoinMethods {

    public static final Method<JoinTokenRequest, JoinTokenInfo> TOKEN_CREATE =
            tokenMethod("Join.TokenCreate", Access.WRITE, RateClass.WRITE, JoinTokenInfoCodec.INSTANCE);

    public static final Method<JoinTokenRequest, JoinTokenList> TOKEN_LIST =
            tokenMethod("Join.TokenList", Access.READ, RateClass.READ, JoinTokenListCodec.INSTANCE);

    /** Returns whether the token existed. */
    public static final Method<JoinTokenRequest, Boolean> TOKEN_DELETE =
            tokenMethod("Join.TokenDelete", Access.WRITE, RateClass.WRITE, Codecs.BOOL);

    /** Exchanges a join token's secret for a node's credentials. */
    public static final Method<JoinRequest, JoinResponse> ENROLL = new Method<>(
            "Join.Enroll",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.openWrite(_ -> ""),
            JoinRequestCodec.INSTANCE,
            JoinResponseCodec.INSTANCE);

    /** Returns a new certificate followed by the CA's, as PEM. Needs no leader. */
    public static final Method<NodeProof, String> RENEW = new Method<>(
            "Join.Renew",
            PermissionRules.none(),
            RateClass.READ,
            Routing.open(_ -> ""),
            NodeProofCodec.INSTANCE,
            Codecs.STRING);

    /** Returns the secret of the node's ACL token, creating the token if it is missing. */
    public static final Method<NodeProof, String> AGENT_TOKEN = new Method<>(
            "Join.AgentToken",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.openWrite(_ -> ""),
            NodeProofCodec.INSTANCE,
            Codecs.STRING);

    /** Revokes a node for {@code force-leave -prune}, and returns whether it was enrolled. */
    public static final Method<RemoveRequest, Boolean> REMOVE = new Method<>(
            "Join.Remove",
            PermissionRules.of(PermissionRule.require(Resource.OPERATOR, Access.WRITE)),
            RateClass.WRITE,
            Routing.write(),
            RemoveRequestCodec.INSTANCE,
            Codecs.BOOL);

    private JoinMethods() {}

    private static <R> Method<JoinTokenRequest, R> tokenMethod(
            String name, Access access, RateClass rateClass, Codec<R> response) {
        return new Method<>(
                name,
                PermissionRules.of(PermissionRule.require(Resource.ACL, access)),
                rateClass,
                MethodMetrics.NONE,
                Routing.write(),
                JoinTokenRequestCodec.INSTANCE,
                response);
    }
}
