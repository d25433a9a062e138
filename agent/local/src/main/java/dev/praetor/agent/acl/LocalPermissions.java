package dev.praetor.agent.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.auth.Permissions;

/** Resolves tokens for requests that the agent handles locally. Thread-safe. */
@FunctionalInterface
public interface LocalPermissions {

    /** Used when ACLs are disabled. */
    LocalPermissions OFF = token -> Reply.of(Permissions.UNLIMITED);

    /**
     * Resolves a token's current permissions. Fails with {@link dev.praetor.protocol.RpcException} if the token
     * does not exist.
     *
     * @param token the secret, or empty for the anonymous token
     */
    Reply<Permissions> of(String token);
}
