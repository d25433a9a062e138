package dev.praetor.server.endpoint.acl;

import com.google.re2j.Pattern;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodBatchDeleteRequest;
import dev.praetor.model.acl.ACLAuthMethodBatchSetRequest;
import dev.praetor.model.acl.ACLAuthMethodDeleteRequest;
import dev.praetor.model.acl.ACLAuthMethodSetRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.auth.method.MethodException;
import dev.praetor.server.auth.method.TokenNameFormat;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Creates, updates and deletes auth methods (http-api.md rows 23, 25 and 26). Thread-safe. */
final class AuthMethodWriter {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,128}");
    private static final Set<String> TYPES = Set.of("aws-iam", "jwt", "kubernetes", ACLAuthMethod.OIDC);
    private static final Set<String> LOCALITIES = Set.of("", "local", "global");

    private final AclTools tools;
    private final Validators validators;

    AuthMethodWriter(AclTools tools, Validators validators) {
        this.tools = tools;
        this.validators = validators;
    }

    Reply<RpcResponse<ACLAuthMethod>> set(ACLAuthMethodSetRequest request, Permissions permissions) {
        ACLAuthMethod method = request.authMethod();
        requireValid(method);
        return validators
                .runBlocking(() -> check(method))
                .then(checked -> tools.holding(AclTables.AUTH_METHODS, checked.name(), checked, held -> {
                    requireValid(checked);
                    return write(held, checked);
                }));
    }

    private void requireValid(ACLAuthMethod method) {
        if (method.name().isEmpty()) {
            throw new RpcException("Invalid Auth Method: no Name is set");
        }
        if (!NAME.matcher(method.name()).matches()) {
            throw new RpcException(
                    "Invalid Auth Method: invalid Name. Only alphanumeric characters, '-' and '_' are allowed");
        }
        ACLAuthMethod existing = tools.find(AclTables.AUTH_METHODS, method.name());
        if (existing != null && !method.type().isEmpty() && !method.type().equals(existing.type())) {
            throw new RpcException("the Type field of an Auth Method is immutable");
        }
        if (!TYPES.contains(method.type())) {
            // Consul's message, which does not list the Enterprise type.
            throw new RpcException("Invalid Auth Method: Type should be one of: [aws-iam jwt kubernetes]");
        }
        if (!LOCALITIES.contains(method.tokenLocality())) {
            throw new RpcException("Invalid Auth Method: TokenLocality should be one of 'local' or 'global'");
        }
        if (method.tokenLocality().equals("global") && !tools.primary().isPrimary()) {
            throw new RpcException(
                    "Invalid Auth Method: TokenLocality 'global' can only be used in the primary datacenter");
        }
        Duration ttl = method.maxTokenTtl();
        Duration minTtl = tools.settings().minTokenTtl();
        if (!ttl.isZero() && ttl.compareTo(minTtl) < 0) {
            throw new RpcException(
                    "MaxTokenTTL " + GoDuration.format(ttl) + " cannot be less than " + GoDuration.format(minTtl));
        }
    }

    private ACLAuthMethod check(ACLAuthMethod method) throws MethodException {
        try {
            TokenNameFormat.apply(method, validators.create(method).emptyIdentity());
            return method;
        } catch (MethodException e) {
            throw new MethodException("Invalid Auth Method: " + e.text());
        }
    }

    private static Reply<RpcResponse<ACLAuthMethod>> write(AclTools tools, ACLAuthMethod method) {
        return tools.propose(
                        MessageType.ACL_AUTH_METHOD_SET,
                        new ACLAuthMethodBatchSetRequest(List.of(method)),
                        "auth method upsert")
                .map(_ -> Responses.unshared(tools.readBack(AclTables.AUTH_METHODS, method.name())));
    }

    /** Also deletes the auth method's tokens and binding rules. */
    Reply<RpcResponse<Boolean>> delete(ACLAuthMethodDeleteRequest request, Permissions permissions) {
        tools.requireExisting(AclTables.AUTH_METHODS, request.authMethodName(), "auth method");
        return tools.propose(
                        MessageType.ACL_AUTH_METHOD_DELETE,
                        new ACLAuthMethodBatchDeleteRequest(List.of(request.authMethodName())),
                        "auth method delete")
                .map(_ -> Responses.unshared(true));
    }
}
