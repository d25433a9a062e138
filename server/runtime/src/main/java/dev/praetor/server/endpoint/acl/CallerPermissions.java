package dev.praetor.server.endpoint.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLAuthorizationResponse;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchGetRequest;
import dev.praetor.model.acl.ACLPolicyBatchResponse;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchGetRequest;
import dev.praetor.model.acl.ACLRoleBatchResponse;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.RemoteACLAuthorizationRequest;
import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.AccessCheck;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.GrantedRules;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.watch.MetaSource;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.Builtin;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports the permissions of the caller's own token: its policies and roles for client agents, and individual decisions
 * for users (http-api.md row 37). Thread-safe.
 */
final class CallerPermissions {

    private final AclTools tools;
    private final MetaSource meta;

    CallerPermissions(AclTools tools, MetaSource meta) {
        this.tools = tools;
        this.meta = meta;
    }

    Reply<RpcResponse<ACLPolicyBatchResponse>> policies(ACLPolicyBatchGetRequest request) {
        StateSnapshot state = tools.state();
        Map<String, ACLPolicy> linked = GrantedRules.policies(
                AclLookup.in(state), token(request.options().token()));
        return Reply.of(Responses.unshared(new ACLPolicyBatchResponse(
                select(request.policyIds(), linked),
                meta.meta(Math.max(1, state.table(AclTables.POLICIES).lastChange())))));
    }

    Reply<RpcResponse<ACLRoleBatchResponse>> roles(ACLRoleBatchGetRequest request) {
        StateSnapshot state = tools.state();
        Map<String, ACLRole> linked = GrantedRules.roles(
                        AclLookup.in(state), token(request.options().token()))
                .stream()
                .collect(Collectors.toMap(ACLRole::id, Function.identity(), (first, _) -> first));
        return Reply.of(Responses.unshared(new ACLRoleBatchResponse(
                select(request.roleIds(), linked),
                meta.meta(Math.max(1, state.table(AclTables.ROLES).lastChange())))));
    }

    private ACLToken token(String secret) {
        ACLToken token = tools.find(
                AclTables.TOKENS, AclTables.TOKENS_BY_SECRET, secret.isEmpty() ? Builtin.ANONYMOUS_SECRET : secret);
        if (token == null) {
            throw new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found");
        }
        return token;
    }

    /**
     * Returns the requested objects that exist. As in Consul, the whole request is denied if the token does not link to
     * one of them.
     */
    private <R> List<R> select(@Nullable List<String> ids, Map<String, R> linked) {
        List<R> selected = new ArrayList<>();
        // Each ID counts once: repeating one would multiply a large policy in the response.
        for (String id : new LinkedHashSet<>(ids == null ? List.<String>of() : ids)) {
            R row = linked.get(id);
            if (row != null) {
                selected.add(row);
            } else if (tools.find(AclTables.POLICIES, id) != null || tools.find(AclTables.ROLES, id) != null) {
                throw new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied");
            }
        }
        return selected;
    }

    static Reply<RpcResponse<List<ACLAuthorizationResponse>>> authorize(
            RemoteACLAuthorizationRequest request, Permissions permissions) {
        List<ACLAuthorizationRequest> requests = request.requests() == null ? List.of() : request.requests();
        return Reply.of(Responses.unshared(requests.stream()
                .map(check -> new ACLAuthorizationResponse(check, allows(check, permissions)))
                .toList()));
    }

    private static boolean allows(ACLAuthorizationRequest request, Permissions permissions) {
        try {
            Resource resource = Resource.of(request.resource());
            // Praetor's own level, for a client that does not know the name yet, such as a form for a new key.
            if (resource != null && request.access().equals("write-any")) {
                return permissions.authorizer().allowsAny(resource, Access.WRITE);
            }
            return AccessCheck.of(request).isAllowedBy(permissions.authorizer());
        } catch (IllegalArgumentException e) {
            throw new RpcException(String.valueOf(e.getMessage()));
        }
    }
}
