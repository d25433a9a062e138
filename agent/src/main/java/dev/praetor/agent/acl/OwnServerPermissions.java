package dev.praetor.agent.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.auth.TokenResolver;
import org.jspecify.annotations.Nullable;

/**
 * Resolves tokens on the in-process server, and also accepts the agent's recovery token.
 *
 * @param server resolves all other tokens
 * @param observer receives the resolution times
 */
public record OwnServerPermissions(RecoveryToken recovery, TokenResolver server, AclObserver observer)
        implements TokenResolver {

    @Override
    public @Nullable Reply<Permissions> ask(String token) {
        if (recovery.rightsOf(token) != null) {
            return null;
        }
        long start = System.nanoTime();
        Reply<Permissions> asked = server.ask(token);
        return asked == null
                ? null
                : asked.map(rights -> {
                    observer.resolved(start);
                    return rights;
                });
    }

    @Override
    public Permissions of(String token) {
        Permissions own = recovery.rightsOf(token);
        if (own != null) {
            return own;
        }
        long start = System.nanoTime();
        Permissions rights = server.of(token);
        observer.resolved(start);
        return rights;
    }
}
