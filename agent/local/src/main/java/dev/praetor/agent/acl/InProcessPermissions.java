package dev.praetor.agent.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import org.jspecify.annotations.Nullable;

/**
 * Resolves tokens on the in-process server, and also accepts the agent's recovery token.
 *
 * @param server resolves all other tokens
 * @param observer receives the resolution times
 */
public record InProcessPermissions(RecoveryToken recovery, TokenResolver server, AclObserver observer)
        implements TokenResolver {

    @Override
    public @Nullable Reply<Permissions> resolveAsync(String token) {
        if (recovery.permissionsOf(token) != null) {
            return null;
        }
        long start = System.nanoTime();
        Reply<Permissions> requested = server.resolveAsync(token);
        return requested == null
                ? null
                : requested.map(permissions -> {
                    observer.resolved(start);
                    return permissions;
                });
    }

    @Override
    public Permissions of(String token) {
        Permissions recoveryPermissions = recovery.permissionsOf(token);
        if (recoveryPermissions != null) {
            return recoveryPermissions;
        }
        long start = System.nanoTime();
        Permissions permissions = server.of(token);
        observer.resolved(start);
        return permissions;
    }
}
