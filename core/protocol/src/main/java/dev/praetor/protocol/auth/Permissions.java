package dev.praetor.protocol.auth;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.request.Ticket;
import dev.praetor.protocol.PermissionRule;
import dev.praetor.protocol.PermissionRules;
import dev.praetor.protocol.RpcException;
import org.jspecify.annotations.Nullable;

/**
 * The permissions of a request's token. RPC methods check them before writing and pass them to their queries. Immutable
 * and thread-safe.
 *
 * @param authorizer makes the access decisions
 * @param accessorId identifies the token in errors; empty for the anonymous token
 * @param nonBlocking whether these permissions replaced others during a blocking query, which then returns immediately
 * @param token the stored token that grants these permissions; {@code null} if there is none
 * @param client the origin of a write, for its history
 * @param certifiedNode the node whose certificate came with a write, if this server received it; otherwise empty
 * @param ticket the identity of a write, as it enters the log
 */
public record Permissions(
        Authorizer authorizer,
        String accessorId,
        boolean nonBlocking,
        @Nullable TokenSummary token,
        WriteOrigin client,
        String certifiedNode,
        @Nullable Ticket ticket) {

    /** The permissions of every request when ACLs are disabled. */
    public static final Permissions UNLIMITED = new Permissions(Authorizer.everything(), "");

    /** The accessor ID of the permissions that the down policy grants. */
    public static final String FALLBACK_ACCESSOR = "primary-dc-down";

    public Permissions(Authorizer authorizer, String accessorId) {
        this(authorizer, accessorId, false, null);
    }

    public Permissions(Authorizer authorizer, String accessorId, boolean nonBlocking, @Nullable TokenSummary token) {
        this(authorizer, accessorId, nonBlocking, token, WriteOrigin.UNKNOWN, "", null);
    }

    /** Returns a copy for a write from the given origin. */
    public Permissions from(WriteOrigin origin, String certified) {
        return new Permissions(authorizer, accessorId, nonBlocking, token, origin, certified, ticket);
    }

    /** Returns a copy for a write that must be applied at most once. */
    public Permissions with(Ticket newTicket) {
        return new Permissions(authorizer, accessorId, nonBlocking, token, client, certifiedNode, newTicket);
    }

    /** Returns a copy that makes a blocking query return immediately. */
    public Permissions asNonBlocking() {
        return new Permissions(authorizer, accessorId, true, token, client, certifiedNode, ticket);
    }

    /** Whether the request carried a token. Only then does the response report ACL filtering (http-api.md 1.3). */
    public boolean hasToken() {
        return !accessorId.isEmpty();
    }

    /** Whether the down policy granted these permissions, because the token could not be resolved. */
    public boolean isFallback() {
        return accessorId.equals(FALLBACK_ACCESSOR);
    }

    public boolean allows(Resource resource, Access access, String name) {
        return authorizer.allows(resource, access, name);
    }

    /**
     * Checks a permission.
     *
     * @throws RpcException with Consul's message if access is denied (http-api.md 1.5)
     */
    public void require(Resource resource, Access access, String name) {
        if (!authorizer.allows(resource, access, name)) {
            throw denied(resource, access, name);
        }
    }

    /**
     * Enforces those of a method's rules that depend only on the request.
     *
     * @throws RpcException if access is denied
     */
    public <Q> void enforce(PermissionRules<Q> declared, Q request) {
        for (PermissionRule<Q> rule : declared.rules()) {
            if (rule instanceof PermissionRule.Required<Q> required) {
                enforce(required, request);
            } else if (rule instanceof PermissionRule.RequiredOnKey<Q> required) {
                require(required.access(), required.key().apply(request));
            }
        }
    }

    private <Q> void enforce(PermissionRule.Required<Q> rule, Q request) {
        if (!rule.condition().test(request)) {
            return;
        }
        String name = rule.name().apply(request);
        if (!allows(rule.resource(), rule.access(), name)) {
            throw rule.plainError()
                    ? new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied")
                    : denied(rule.resource(), rule.access(), name);
        }
    }

    /** Checks a permission on a key, which need not be valid UTF-8. */
    public void require(Access access, Bytes key) {
        if (!authorizer.allows(Resource.KEY, access, key.array())) {
            throw denied(Resource.KEY, access, key.toString());
        }
    }

    /** Checks a permission on a resource that has no names. */
    public void require(Resource resource, Access access) {
        if (!authorizer.allows(resource, access, "")) {
            throw denied(resource, access, "");
        }
    }

    /**
     * Returns the permission-denied error.
     *
     * @param name the target; empty for resources without names and for the empty key prefix
     */
    public RpcException denied(Resource resource, Access access, String name) {
        return denial(resource, access, name.isEmpty() ? "" : " on \"" + name + "\"");
    }

    /** The error for a resource without names, if the request does not make it obvious why it is needed. */
    public RpcException deniedBecause(Resource resource, Access access, String reason) {
        return denial(resource, access, ", which is required because " + reason);
    }

    /** The error for a stored object whose name the token may not read. */
    public RpcException deniedOnHidden(Resource resource, Access access) {
        return denial(resource, access, " on the existing " + resource.text() + " that the request refers to");
    }

    private RpcException denial(Resource resource, Access access, String target) {
        String lacks = " lacks permission '" + resource.text() + ":" + access.text() + "'" + target;
        return new RpcException(
                ErrorCode.PERMISSION_DENIED,
                hasToken()
                        ? "Permission denied: token with AccessorID '" + accessorId + "'" + lacks
                        : "Permission denied: anonymous token" + lacks
                                + ". The anonymous token is used implicitly when a request does not specify a token.");
    }
}
