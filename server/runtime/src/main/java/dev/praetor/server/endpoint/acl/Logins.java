package dev.praetor.server.endpoint.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLLoginParams;
import dev.praetor.model.acl.ACLLoginRequest;
import dev.praetor.model.acl.ACLLogoutRequest;
import dev.praetor.model.acl.ACLNodeIdentity;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLServiceIdentity;
import dev.praetor.model.acl.ACLTemplatedPolicy;
import dev.praetor.model.acl.ACLTemplatedPolicyVariables;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.history.AuthorNames;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.auth.method.BindingRule;
import dev.praetor.server.auth.method.Bindings;
import dev.praetor.server.auth.method.Grants;
import dev.praetor.server.auth.method.Identity;
import dev.praetor.server.auth.method.MethodException;
import dev.praetor.server.auth.method.TokenNameFormat;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.ListAclRows;
import dev.praetor.state.precondition.Fact;
import dev.praetor.state.precondition.Precondition;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Exchanges external credentials for tokens, and deletes those tokens on logout (semantics.md 11.11). Thread-safe. */
final class Logins {

    /** Anyone may attempt a login, and the error is logged. */
    private static final int MAX_QUOTED_LENGTH = 256;

    /** In characters. A bearer token is parsed before its signature is verified, and anyone may send one. */
    private static final int MAX_BEARER_TOKEN = 128 * 1024;

    private static final String DENIED = "Permission denied";
    private static final String DESCRIPTION = "token created via login";

    private final AclTools tools;
    private final Validators validators;
    private final TokenWriter tokens;
    private final String datacenter;

    /**
     * @param datacenter the datacenter of the node identities that logins grant
     */
    Logins(AclTools tools, Validators validators, TokenWriter tokens, String datacenter) {
        this.tools = tools;
        this.validators = validators;
        this.tokens = tokens;
        this.datacenter = datacenter;
    }

    Reply<RpcResponse<ACLToken>> login(ACLLoginRequest request) {
        ACLLoginParams params = request.auth();
        if (params == null) {
            throw new RpcException("invalid login request");
        }
        if (params.bearerToken().length() > MAX_BEARER_TOKEN) {
            throw new RpcException("invalid login request: BearerToken has "
                    + params.bearerToken().length() + " characters, the limit is " + MAX_BEARER_TOKEN);
        }
        ACLAuthMethod method = requireMethod(params.authMethod());
        return createToken(
                method,
                description(DESCRIPTION, params.meta()),
                () -> validators.of(method).login(params.bearerToken()));
    }

    ACLAuthMethod requireMethod(String name) {
        ACLAuthMethod method = tools.find(AclTables.AUTH_METHODS, name);
        if (method == null) {
            throw new RpcException(
                    ErrorCode.AUTH_METHOD_NOT_FOUND,
                    "ACL not found: auth method \"" + Excerpt.of(name, MAX_QUOTED_LENGTH) + "\" not found");
        }
        return method;
    }

    /** Verifies an identity off the event loop, and creates the token that the method's binding rules grant it. */
    Reply<RpcResponse<ACLToken>> createToken(
            ACLAuthMethod method, String description, Validators.BlockingTask<Identity> verification) {
        return validators
                .runBlocking(() -> {
                    Identity identity = verification.run();
                    Grants grants = Bindings.of(rules(method.name()), identity, PolicyTemplates.INSTANCE);
                    return token(method, identity, description, grants);
                })
                .then(token -> write(method, token).otherwise(Logins::<RpcResponse<ACLToken>>toPermissionError));
    }

    /** Deleting a method revokes its tokens, so a login must not outlive it and attach to a new one of the same name. */
    private Reply<RpcResponse<ACLToken>> write(ACLAuthMethod verifiedBy, ACLToken token) {
        List<Fact> method = List.of(Fact.row(AclTables.AUTH_METHODS, verifiedBy.name()));
        return tools.proposals().holding(new Precondition(_ -> method, List.of()), token, held -> {
            if (requireMethod(verifiedBy.name()).raftIndex().createIndex()
                    != verifiedBy.raftIndex().createIndex()) {
                throw new RpcException(
                        ErrorCode.PERMISSION_DENIED, DENIED + ": the auth method was replaced during the login");
            }
            return new TokenWriter(tools.with(held)).create(token, true);
        });
    }

    private List<BindingRule> rules(String method) {
        return new ListAclRows<>(AclTables.BINDING_RULES)
                .run(tools.state()).value().stream()
                        .filter(rule -> Names.same(rule.authMethod(), method))
                        .map(BindingRuleWriter::toBindingRule)
                        .toList();
    }

    private ACLToken token(ACLAuthMethod method, Identity identity, String description, Grants grants)
            throws MethodException {
        String name = TokenNameFormat.apply(method, identity);
        List<ACLTemplatedPolicy> templated = new ArrayList<>();
        for (Grants.TemplatedPolicy policy : grants.templatedPolicies()) {
            String variable = policy.variable();
            templated.add(new ACLTemplatedPolicy(
                    "", policy.template(), variable == null ? null : new ACLTemplatedPolicyVariables(variable), null));
        }
        return new ACLTokenBuilder()
                .name(name)
                .description(description)
                .policies(linksToExisting(
                        grants.policies(), AclTables.POLICIES, AclTables.POLICIES_BY_NAME, ACLPolicy::id))
                .roles(linksToExisting(grants.roles(), AclTables.ROLES, AclTables.ROLES_BY_NAME, ACLRole::id))
                .serviceIdentities(grants.services().stream()
                        .map(service -> new ACLServiceIdentity(service, null))
                        .toList())
                .nodeIdentities(grants.nodes().stream()
                        .map(node -> new ACLNodeIdentity(node, datacenter))
                        .toList())
                .templatedPolicies(templated)
                .local(!method.tokenLocality().equals("global"))
                .authMethod(method.name())
                .identity(method.name() + ":" + identity.subject())
                .identityName(AuthorNames.identityName(name.isEmpty() ? identity.email() : name))
                .expirationTtl(method.maxTokenTtl())
                .build();
    }

    /** Links only to objects that exist, because a rule may name an object that has not been created yet. */
    private <R> List<ACLLink> linksToExisting(
            List<String> names, Table<R> table, Index<R> byName, Function<R, String> id) {
        List<ACLLink> links = new ArrayList<>();
        for (String name : names) {
            R row = tools.find(table, byName, name);
            if (row != null) {
                links.add(new ACLLink(id.apply(row), name));
            }
        }
        return links;
    }

    static String description(String prefix, @Nullable Map<String, String> meta) {
        if (meta == null || meta.isEmpty()) {
            return prefix;
        }
        JsonWriter out = new JsonWriter();
        out.any(new TreeMap<>(meta));
        return prefix + ": " + new String(out.toByteArray(), StandardCharsets.UTF_8);
    }

    /** A login that grants nothing gets a plain permission error. */
    private static <T> Reply<T> toPermissionError(Throwable cause) {
        return Reply.failed(
                ErrorCode.of(cause) == ErrorCode.TOKEN_WITHOUT_PRIVILEGES
                        ? new RpcException(ErrorCode.PERMISSION_DENIED, DENIED)
                        : cause);
    }

    /** Deletes the request's token, which must have been created by a login. */
    Reply<RpcResponse<Boolean>> logout(ACLLogoutRequest request) {
        String secret = request.writeRequest().token();
        if (secret.isEmpty()) {
            throw new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found");
        }
        ACLToken token = tools.find(AclTables.TOKENS, AclTables.TOKENS_BY_SECRET, secret);
        if (token == null) {
            throw new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found");
        }
        if (token.authMethod().isEmpty()) {
            throw new RpcException(ErrorCode.PERMISSION_DENIED, DENIED + ": token wasn't created via login");
        }
        if (tools.isWrittenInPrimary(token)) {
            return tools.forwardToPrimary(
                    AclMethods.LOGOUT, new ACLLogoutRequest(tools.primary().name(), request.writeRequest()));
        }
        return tokens.remove(token).map(_ -> Responses.unshared(true));
    }
}
