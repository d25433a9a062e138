package dev.praetor.protocol.auth;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.protocol.RpcException;
import org.jspecify.annotations.Nullable;

/** Resolves a token to its current permissions. Thread-safe, and may be called on event loops. */
@FunctionalInterface
public interface TokenResolver {

    /** ACLs disabled. */
    TokenResolver OFF = token -> Permissions.UNLIMITED;

    /**
     * Returns a token's permissions, usually as the same instance while they are unchanged.
     *
     * @param token the secret, empty for the anonymous token
     * @throws RpcException {@code ACL not found} if the token does not exist or has expired
     * @throws dev.praetor.protocol.TryAgainException if another datacenter has not responded yet
     */
    Permissions of(String token);

    /**
     * Resolves a token asynchronously. Returns {@code null} if {@link #of} is already up to date. The reply fails like
     * {@link #of}, or with {@link #unverified}.
     */
    default @Nullable Reply<Permissions> resolveAsync(String token) {
        return null;
    }

    /** Resolves a token, and waits for another server if necessary. */
    default Reply<Permissions> resolve(String token) {
        return Reply.defer(() -> {
            Reply<Permissions> pending = resolveAsync(token);
            return pending == null ? Reply.of(of(token)) : pending;
        });
    }

    /**
     * Returns the error for an unknown secret.
     *
     * @param token the secret; the three legacy root ACL names get a different message
     */
    static RpcException unknown(String token) {
        return switch (token) {
            case "allow", "deny", "manage" -> new RpcException(ErrorCode.ROOT_TOKEN, "Cannot resolve root ACL");
            default -> new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found");
        };
    }

    /** Returns the error for a secret that this server lacks, but that the leader may know. */
    static RpcException unverified() {
        return new RpcException(ErrorCode.TOKEN_UNVERIFIED, ErrorMessages.TOKEN_UNVERIFIED);
    }
}
