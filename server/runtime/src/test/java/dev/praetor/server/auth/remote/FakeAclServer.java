package dev.praetor.server.auth.remote;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchGetRequest;
import dev.praetor.model.acl.ACLPolicyBatchResponse;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchGetRequest;
import dev.praetor.model.acl.ACLRoleBatchResponse;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.ACLTokenResponse;
import dev.praetor.model.acl.ExpandedTokenInfoCodec;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A fake server with tokens, policies and roles that can fail or delay responses on demand. Not thread-safe. */
final class FakeAclServer implements Router {

    final Map<String, ACLToken> tokens = new HashMap<>();
    final Map<String, ACLPolicy> policies = new HashMap<>();
    final Map<String, ACLRole> roles = new HashMap<>();

    /** The methods called, without the {@code ACL.} prefix. */
    final List<String> calls = new ArrayList<>();

    final List<Runnable> held = new ArrayList<>();
    boolean holding;

    @Nullable
    String failure;

    ACLTokenBuilder token(String secret) {
        return new ACLTokenBuilder().accessorId("accessor of " + secret).secretId(secret);
    }

    static List<ACLLink> links(String... ids) {
        return List.of(ids).stream().map(id -> new ACLLink(id, "")).toList();
    }

    void policy(String id, String rules) {
        policies.put(id, new ACLPolicyBuilder().id(id).rules(rules).build());
    }

    void role(String id, String... policyIds) {
        roles.put(id, new ACLRoleBuilder().id(id).policies(links(policyIds)).build());
    }

    @Override
    @SuppressWarnings("unchecked") // the method determines the reply type
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        calls.add(method.name().substring("ACL.".length()));
        if (!holding) {
            return (Reply<RpcResponse<R>>) (Reply<?>) response(request);
        }
        PendingReply<RpcResponse<R>> pending = new PendingReply<>();
        held.add(() -> ((Reply<RpcResponse<R>>) (Reply<?>) response(request)).whenDone(pending::complete));
        return pending;
    }

    private Reply<RpcResponse<Object>> response(Object request) {
        if (failure != null) {
            return Reply.failed(RpcException.received(failure));
        }
        return switch (request) {
            case ACLTokenGetRequest read -> token(read);
            case ACLPolicyBatchGetRequest read -> {
                ACLToken token = tokens.get(read.options().token());
                if (token == null) {
                    yield Reply.failed(RpcException.received("rpc error making call: ACL not found"));
                }
                if (!policyIdsOf(token).containsAll(Objects.requireNonNull(read.policyIds()))) {
                    yield Reply.failed(RpcException.received("rpc error making call: Permission denied"));
                }
                yield success(new ACLPolicyBatchResponse(lookUp(read.policyIds(), policies), QueryMetaCodec.ZERO));
            }
            case ACLRoleBatchGetRequest read ->
                success(new ACLRoleBatchResponse(lookUp(read.roleIds(), roles), QueryMetaCodec.ZERO));
            default -> throw new AssertionError(request);
        };
    }

    private Set<String> policyIdsOf(ACLToken token) {
        Set<String> ids = new HashSet<>(ids(token.policies()));
        ids(token.roles())
                .forEach(role ->
                        ids.addAll(ids(Objects.requireNonNull(roles.get(role)).policies())));
        return ids;
    }

    private static List<String> ids(@Nullable List<ACLLink> links) {
        return links == null ? List.of() : links.stream().map(ACLLink::id).toList();
    }

    private Reply<RpcResponse<Object>> token(ACLTokenGetRequest read) {
        ACLToken token = tokens.get(read.tokenId());
        return token == null
                ? Reply.failed(RpcException.received("rpc error making call: token does not exist: ACL not found"))
                : success(new ACLTokenResponse(token, false, "dc1", ExpandedTokenInfoCodec.ZERO, QueryMetaCodec.ZERO));
    }

    private static <T> List<T> lookUp(@Nullable List<String> ids, Map<String, T> all) {
        return ids == null
                ? List.of()
                : ids.stream().filter(all::containsKey).map(all::get).toList();
    }

    private static Reply<RpcResponse<Object>> success(Object value) {
        return Reply.of(new RpcResponse<>(value, Encodings.NONE));
    }
}
