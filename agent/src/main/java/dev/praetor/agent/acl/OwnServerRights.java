package dev.praetor.agent.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.auth.Rights;
import dev.praetor.server.auth.TokenRights;
import org.jspecify.annotations.Nullable;

/**
 * Resolves tokens on the in-process server, and also accepts the agent's recovery token.
 *
 * @param server resolves all other tokens
 * @param observer receives the resolution times
 */
public record OwnServerRights(RecoveryToken recovery, TokenRights server, AclObserver observer) implements TokenRights {

    @Override
    public @Nullable Reply<Rights> ask(String token) {
        if (recovery.rightsOf(token) != null) {
            return null;
        }
        long start = System.nanoTime();
        Reply<Rights> asked = server.ask(token);
        return asked == null
                ? null
                : asked.map(rights -> {
                    observer.resolved(start);
                    return rights;
                });
    }

    @Override
    public Rights of(String token) {
        Rights own = recovery.rightsOf(token);
        if (own != null) {
            return own;
        }
        long start = System.nanoTime();
        Rights rights = server.of(token);
        observer.resolved(start);
        return rights;
    }
}
