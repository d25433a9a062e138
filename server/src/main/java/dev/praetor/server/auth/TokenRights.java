package dev.praetor.server.auth;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.route.RpcException;
import org.jspecify.annotations.Nullable;

/** Tells what a token allows at this moment. Any thread, event loops included. */
@FunctionalInterface
public interface TokenRights {

    /** Access control is off. */
    TokenRights OFF = token -> Rights.UNLIMITED;

    /**
     * The rights of a token; usually the same object for as long as they do not change.
     *
     * @param token the secret, empty for the anonymous token
     * @throws RpcException {@code ACL not found} when there is no such token, or no more
     * @throws dev.praetor.server.route.TryAgainException when another datacenter has yet to tell
     */
    Rights of(String token);

    /**
     * The rights of a token for who can wait for them; {@code null} when {@link #of} answers now as well as later. That of the reply fails as {@link #of} does.
     */
    default @Nullable Reply<Rights> ask(String token) {
        return null;
    }

    /**
     * The refusal of a secret that no token has.
     *
     * @param token three words that stood for rights once are refused in other words
     */
    static RpcException unknown(String token) {
        return new RpcException(
                switch (token) {
                    case "allow", "deny", "manage" -> "Cannot resolve root ACL";
                    default -> "ACL not found";
                });
    }
}
