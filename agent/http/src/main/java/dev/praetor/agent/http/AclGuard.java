package dev.praetor.agent.http;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.auth.Permissions;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Enforces ACLs on the endpoints that the agent serves locally. Every such endpoint must be registered through one of
 * these methods, so none is left open by accident. Immutable.
 */
public final class AclGuard {

    private final LocalPermissions permissions;
    private final Function<Request, String> token;
    private final String nodeName;

    /**
     * Creates a guard.
     *
     * @param token returns the token of a request, or an empty string
     * @param nodeName this agent's node name
     */
    public AclGuard(LocalPermissions permissions, Function<Request, String> token, String nodeName) {
        this.permissions = permissions;
        this.token = token;
        this.nodeName = nodeName;
    }

    /** Returns a guard that gets the token in a different way. */
    public AclGuard withToken(Function<Request, String> other) {
        return new AclGuard(permissions, other, nodeName);
    }

    /** Marks a handler as guarded. */
    record Guarded(Handler handler) implements Handler {

        @Override
        public Reply<Response> handle(Request request) {
            return handler.handle(request);
        }
    }

    /** Requires no permission. */
    public static Handler open(Handler handler) {
        return new Guarded(handler);
    }

    /** For a handler that has the leader authorize some requests, and calls {@link #withPermissions} for all others. */
    public static Handler delegating(Handler handler) {
        return new Guarded(handler);
    }

    /** Responds with 401 if ACLs are disabled. */
    public Handler requireAclsEnabled(Handler handler) {
        return open(request -> {
            if (aclsDisabled()) {
                throw new HttpError(401, "ACL support disabled");
            }
            return handler.handle(request);
        });
    }

    /** Requires {@code agent:read} on this agent. */
    public Handler agentRead(Handler handler) {
        return requiring(granted -> granted.require(Resource.AGENT, Access.READ, nodeName), handler);
    }

    /** Like {@link #agentRead}, for a handler that also filters its response by the permissions. */
    public Handler agentReadWith(Function<Permissions, Handler> handler) {
        return withPermissions(request -> granted -> {
            granted.require(Resource.AGENT, Access.READ, nodeName);
            return handler.apply(granted).handle(request);
        });
    }

    /** Like {@link #agentRead}, for a streamed response. The stream ends when the token loses the permission. */
    public Handler agentReadStream(Timers timers, Handler handler) {
        return agentRead(request -> handler.handle(request).map(response -> guarded(response, request, timers)));
    }

    private Response guarded(Response response, Request request, Timers timers) {
        Streaming source = response.stream();
        if (source == null || aclsDisabled()) {
            return response;
        }
        String secret = token.apply(request);
        Supplier<Reply<Permissions>> authorize = () -> permissions.of(secret).map(current -> {
            current.require(Resource.AGENT, Access.READ, nodeName);
            return current;
        });
        return new Response(
                response.status(),
                response.contentType(),
                response.headers(),
                response.body(),
                new GuardedStream(source, authorize, timers));
    }

    /** Requires {@code agent:write} on this agent. */
    public Handler agentWrite(Handler handler) {
        return requiring(granted -> granted.require(Resource.AGENT, Access.WRITE, nodeName), handler);
    }

    /** Requires {@code service:read} on the service in the path. The handler must reject a path without a service. */
    public Handler serviceRead(Handler handler) {
        return withPermissions(request -> granted -> {
            String service = request.argumentText();
            if (!service.isEmpty()) {
                granted.require(Resource.SERVICE, Access.READ, service);
            }
            return handler.handle(request);
        });
    }

    /** Requires {@code acl:read}. */
    public Handler aclRead(Handler handler) {
        return requiring(granted -> granted.require(Resource.ACL, Access.READ), handler);
    }

    /** Requires {@code operator:read}. */
    public Handler operatorRead(Handler handler) {
        return requiring(granted -> granted.require(Resource.OPERATOR, Access.READ), handler);
    }

    /** Requires {@code operator:write}. */
    public Handler operatorWrite(Handler handler) {
        return requiring(granted -> granted.require(Resource.OPERATOR, Access.WRITE), handler);
    }

    private Handler requiring(Consumer<Permissions> rule, Handler handler) {
        return withPermissions(request -> granted -> {
            rule.accept(granted);
            return handler.handle(request);
        });
    }

    /** Passes the permissions to a handler that checks them itself, based on the request. */
    public Handler withPermissions(LocalHandler handler) {
        return new Guarded(request -> {
            Function<Permissions, Reply<Response>> response = handler.handle(request);
            return aclsDisabled()
                    ? response.apply(Permissions.UNLIMITED)
                    : permissions(request).then(response);
        });
    }

    /** Resolves the request's token again, for a handler that has blocked. Fails if the token does not exist. */
    public Reply<Permissions> permissions(Request request) {
        return permissions.of(token.apply(request));
    }

    /** Whether the request's token has the given access to an unnamed resource. An unknown token has none. */
    public Reply<Boolean> permits(Request request, Resource resource, Access access) {
        return permissions(request)
                .map(granted -> granted.allows(resource, access, ""))
                .otherwise(cause -> ErrorCode.of(cause).isDenial() || ErrorCode.of(cause) == ErrorCode.ROOT_TOKEN
                        ? Reply.of(false)
                        : Reply.failed(cause));
    }

    /** Whether ACLs are disabled. */
    public boolean aclsDisabled() {
        return permissions.isOff();
    }
}
