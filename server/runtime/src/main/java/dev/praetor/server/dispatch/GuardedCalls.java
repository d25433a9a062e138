package dev.praetor.server.dispatch;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls RPC methods with the caller's permissions. A blocking query picks up changes to its token's permissions, and
 * fails when the token is no longer valid. Thread-safe.
 */
public final class GuardedCalls {

    private static final String TOKEN_NOT_READY = "the token cannot be resolved yet";

    private final TokenResolver tokens;
    private final BooleanSupplier tokensReady;
    private final Set<Guarded> waiting = ConcurrentHashMap.newKeySet();

    /**
     * @param tokensReady whether a leader has created the cluster's initial tokens, or the primary datacenter has been
     *     queried for them. Until then, an unknown token may still appear.
     */
    public GuardedCalls(TokenResolver tokens, BooleanSupplier tokensReady) {
        this.tokens = tokens;
        this.tokensReady = tokensReady;
    }

    /**
     * Resolves the permissions for a new request.
     *
     * @throws RpcException if the token does not exist
     * @throws TryAgainException if the token may still appear
     */
    public Permissions initialPermissions(String token) {
        try {
            return tokens.of(token);
        } catch (RpcException rejected) {
            throw tokensReady.getAsBoolean()
                    ? rejected
                    : new TryAgainException(rejected.code(), String.valueOf(rejected.getMessage()));
        }
    }

    /**
     * Calls a method once with a token's permissions. Throws like {@link #initialPermissions} if the token may still
     * appear.
     */
    public <Q, R> Reply<RpcResponse<R>> call(ServiceMethod<Q, R> service, Q request, String token) {
        Reply<Permissions> pending = resolveAsync(token);
        if (pending != null) {
            return pending.then(permissions -> call(service, request, permissions));
        }
        Permissions permissions;
        try {
            permissions = initialPermissions(token);
        } catch (RpcException rejected) {
            return Reply.failed(rejected);
        }
        return call(service, request, permissions);
    }

    private @Nullable Reply<Permissions> resolveAsync(String token) {
        Reply<Permissions> pending = tokens.resolveAsync(token);
        if (pending != null && !tokensReady.getAsBoolean()) {
            throw new TryAgainException(TOKEN_NOT_READY);
        }
        return pending;
    }

    /** Calls a method that requires no permissions. */
    public <Q, R> Reply<RpcResponse<R>> callWithoutToken(ServiceMethod<Q, R> service, Q request) {
        return call(service, request, Permissions.UNLIMITED);
    }

    static <Q, R> Reply<RpcResponse<R>> call(ServiceMethod<Q, R> service, Q request, Permissions permissions) {
        try {
            return service.call(request, permissions);
        } catch (RpcException rejected) {
            return Reply.failed(rejected);
        }
    }

    /** Runs a query that may block. Throws like {@link #call}. */
    @SuppressWarnings("ReferenceEquality") // OFF is a singleton
    public <Q, R> Reply<RpcResponse<R>> blockingQuery(ServiceMethod<Q, R> service, Q request, String token) {
        if (tokens == TokenResolver.OFF) {
            return call(service, request, Permissions.UNLIMITED);
        }
        Reply<Permissions> pending = resolveAsync(token);
        GuardedRead<Q, R> read = new GuardedRead<>(this, service, request, token);
        return pending == null ? read.start() : pending.then(_ -> read.start());
    }

    /**
     * Resolves a token's permissions for a long-running operation. Throws like {@link #initialPermissions}.
     *
     * @param listener notified when the permissions change, possibly before this method returns
     */
    @SuppressWarnings("ReferenceEquality") // OFF is a singleton
    public HeldPermissions hold(String token, HeldPermissions.EndListener listener) {
        HeldPermissions held = new HeldPermissions(this, token, initialPermissions(token), listener);
        waiting.add(held);
        if (tokens != TokenResolver.OFF) {
            // The permissions may have changed before the listener was registered.
            held.recheck();
        }
        return held;
    }

    /** Rechecks the permissions of all blocking queries after tokens, policies or roles change. */
    public void permissionsChanged() {
        List.copyOf(waiting).forEach(Guarded::recheck);
    }

    /** Ends every stream, so that its client subscribes again. */
    public void restartStreams() {
        for (Guarded each : List.copyOf(waiting)) {
            if (each instanceof HeldPermissions held) {
                held.end(null);
            }
        }
    }

    /**
     * Resolves a token again if that requires another server; {@code null} if {@link #permissions} is already current.
     */
    @Nullable
    Reply<Permissions> refresh(String token) {
        return tokens.resolveAsync(token);
    }

    Permissions permissions(String token) {
        return tokens.of(token);
    }

    void add(Guarded read) {
        waiting.add(read);
    }

    void remove(Guarded read) {
        waiting.remove(read);
    }
}
