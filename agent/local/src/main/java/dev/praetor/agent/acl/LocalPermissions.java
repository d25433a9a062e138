package dev.praetor.agent.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.auth.Permissions;

/** Resolves tokens for requests that the agent handles locally. Thread-safe. */
@FunctionalInterface
public interface LocalPermissions {

    /** Used when ACLs are disabled. */
    LocalPermissions OFF = new LocalPermissions() {
        @Override
        public Reply<Permissions> of(String token) {
            return Reply.of(Permissions.UNLIMITED);
        }

        @Override
        public boolean isOff() {
            return true;
        }
    };

    /**
     * Resolves a token's current permissions. Fails with {@link dev.praetor.protocol.RpcException} if the token
     * does not exist.
     *
     * @param token the secret, or empty for the anonymous token
     */
    Reply<Permissions> of(String token);

    /** Returns whether ACLs are disabled at the moment. A client agent may learn from its servers that they are not. */
    default boolean isOff() {
        return false;
    }
}
