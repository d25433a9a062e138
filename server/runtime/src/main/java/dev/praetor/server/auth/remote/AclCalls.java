package dev.praetor.server.auth.remote;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchGetRequest;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchGetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.ACLTokenResponse;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.TokenResolver;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The RPCs that resolve a token on remote servers (wire-rpc.md section 5, ACL). Each call authenticates with the token
 * being resolved. Calls fail with {@link RpcException} if a server rejects or lacks the token, and with
 * {@link AclUnavailableException} if no server responds.
 *
 * @param datacenter the caller's datacenter
 * @param targetDatacenter the datacenter to query: the local one for client agents, the primary for servers
 * @param executor handles responses, keeping that work off the network threads
 */
public record AclCalls(Router router, String datacenter, String targetDatacenter, Executor executor) {

    private static final String DENIED = "Permission denied";

    Reply<ACLToken> token(String secret) {
        Function<QueryOptions, ACLTokenGetRequest> request =
                options -> new ACLTokenGetRequest(secret, ACLTokenGetRequest.SECRET, false, targetDatacenter, options);
        return call(AclMethods.TOKEN_READ, request, secret).map(response -> requireValid(response, secret));
    }

    /** Returns the servers' {@code acl.default_policy}. Anyone may read the anonymous token, whose expanded form has it. */
    public Reply<String> defaultPolicy() {
        String secret = ACLToken.ANONYMOUS_SECRET;
        Function<QueryOptions, ACLTokenGetRequest> request =
                options -> new ACLTokenGetRequest(secret, ACLTokenGetRequest.SECRET, true, targetDatacenter, options);
        return call(AclMethods.TOKEN_READ, request, secret).map(response -> {
            String policy = response.expanded().agentAclDefaultPolicy();
            if (policy.isEmpty()) {
                throw TokenResolver.unknown(secret);
            }
            return policy;
        });
    }

    private ACLToken requireValid(ACLTokenResponse response, String secret) {
        ACLToken token = response.token();
        if (token == null) {
            throw TokenResolver.unknown(secret);
        }
        if (token.local() && !response.sourceDatacenter().equals(datacenter)) {
            throw new AclUnavailableException(
                    ErrorCode.PERMISSION_DENIED,
                    DENIED + ": This is a local token in datacenter \"" + response.sourceDatacenter() + "\"");
        }
        return token;
    }

    Reply<List<ACLPolicy>> policies(ACLToken token, List<String> ids) {
        Function<QueryOptions, ACLPolicyBatchGetRequest> request =
                options -> new ACLPolicyBatchGetRequest(ids, targetDatacenter, options);
        return call(AclMethods.POLICY_RESOLVE, request, token.secretId()).map(response -> orEmpty(response.policies()));
    }

    Reply<List<ACLRole>> roles(ACLToken token, List<String> ids) {
        Function<QueryOptions, ACLRoleBatchGetRequest> request =
                options -> new ACLRoleBatchGetRequest(ids, targetDatacenter, options);
        return call(AclMethods.ROLE_RESOLVE, request, token.secretId()).map(response -> orEmpty(response.roles()));
    }

    /**
     * Reads from any server. If that server cannot verify the token, a default read follows, which waits for an election and
     * moves to a better server. If that fails too, the token stays unverified, or the down policy could revive a deleted one.
     */
    private <Q, R> Reply<R> call(Method<Q, R> method, Function<QueryOptions, Q> request, String secret) {
        return send(method, request.apply(options(secret, true)), secret)
                .otherwise(stale -> ErrorCode.of(stale) == ErrorCode.TOKEN_UNVERIFIED
                        ? send(method, request.apply(options(secret, false)), secret)
                                .otherwise(
                                        cause -> Reply.failed(cause instanceof AclUnavailableException ? stale : cause))
                        : Reply.failed(stale));
    }

    private static QueryOptions options(String secret, boolean stale) {
        return new QueryOptionsBuilder().token(secret).allowStale(stale).build();
    }

    private <Q, R> Reply<R> send(Method<Q, R> method, Q request, String secret) {
        PendingReply<RpcResponse<R>> onExecutor = new PendingReply<>();
        router.call(method, request, Caller.SELF)
                .whenDone(outcome -> executor.execute(() -> onExecutor.complete(outcome)));
        return onExecutor.map(RpcResponse::value).otherwise(cause -> Reply.failed(toException(cause, secret)));
    }

    private static RuntimeException toException(Throwable cause, String secret) {
        ErrorCode code = ErrorCode.of(cause);
        if (code == ErrorCode.TOKEN_UNVERIFIED) {
            return TokenResolver.unverified();
        }
        if (code.isAclNotFound()) {
            return TokenResolver.unknown(secret);
        }
        return code == ErrorCode.PERMISSION_DENIED
                ? new RpcException(ErrorCode.PERMISSION_DENIED, DENIED)
                : new AclUnavailableException(code, String.valueOf(cause.getMessage()));
    }
}
