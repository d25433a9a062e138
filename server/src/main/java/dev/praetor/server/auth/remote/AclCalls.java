package dev.praetor.server.auth.remote;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchGetRequest;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchGetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.ACLTokenResponse;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.server.auth.TokenResolver;
import dev.praetor.server.route.AclMethods;
import dev.praetor.server.route.Caller;
import dev.praetor.server.route.Method;
import dev.praetor.server.route.Router;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The RPCs that resolve a token on remote servers (wire-rpc.md section 5, ACL). Each call authenticates with the token
 * being resolved. Calls fail with {@link RpcException} if a server rejects the token, and with
 * {@link AclUnavailableException} if no server responds.
 *
 * @param datacenter the caller's datacenter
 * @param asked the datacenter to query: the local one for client agents, the primary for servers
 * @param executor handles responses, keeping that work off the network threads
 */
public record AclCalls(Router router, String datacenter, String asked, Executor executor) {

    /** The substring that identifies a permission error. */
    public static final String DENIED = "Permission denied";

    private static final String NOT_FOUND = "ACL not found";

    Reply<ACLToken> token(String secret) {
        ACLTokenGetRequest request =
                new ACLTokenGetRequest(secret, ACLTokenGetRequest.SECRET, false, asked, options(secret));
        return call(AclMethods.TOKEN_READ, request, secret).map(answer -> valid(answer, secret));
    }

    private ACLToken valid(ACLTokenResponse answer, String secret) {
        ACLToken token = answer.token();
        if (token == null) {
            throw TokenResolver.unknown(secret);
        }
        if (token.local() && !answer.sourceDatacenter().equals(datacenter)) {
            throw new AclUnavailableException(
                    DENIED + ": This is a local token in datacenter \"" + answer.sourceDatacenter() + "\"");
        }
        return token;
    }

    Reply<List<ACLPolicy>> policies(ACLToken token, List<String> ids) {
        ACLPolicyBatchGetRequest request = new ACLPolicyBatchGetRequest(ids, asked, options(token.secretId()));
        return call(AclMethods.POLICY_RESOLVE, request, token.secretId()).map(answer -> orNone(answer.policies()));
    }

    Reply<List<ACLRole>> roles(ACLToken token, List<String> ids) {
        ACLRoleBatchGetRequest request = new ACLRoleBatchGetRequest(ids, asked, options(token.secretId()));
        return call(AclMethods.ROLE_RESOLVE, request, token.secretId()).map(answer -> orNone(answer.roles()));
    }

    private static <T> List<T> orNone(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    private static QueryOptions options(String secret) {
        return new QueryOptionsBuilder().token(secret).allowStale(true).build();
    }

    private <Q, R> Reply<R> call(Method<Q, R> method, Q request, String secret) {
        PendingReply<RpcResponse<R>> handedOver = new PendingReply<>();
        router.call(method, request, Caller.SELF)
                .whenDone(outcome -> executor.execute(() -> handedOver.complete(outcome)));
        return handedOver
                .map(RpcResponse::value)
                .otherwise(cause -> Reply.failed(meaning(String.valueOf(cause.getMessage()), secret)));
    }

    private static RuntimeException meaning(String error, String secret) {
        if (error.contains(NOT_FOUND)) {
            return TokenResolver.unknown(secret);
        }
        return error.contains(DENIED) ? new RpcException(DENIED) : new AclUnavailableException(error);
    }
}
