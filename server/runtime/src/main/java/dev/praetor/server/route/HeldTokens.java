package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.rpc.delivery.LeaderHold;
import java.util.function.BooleanSupplier;

/**
 * Resolves tokens for the requests that a server's agent handles itself, such as TTL updates. A restarted server has
 * only its last Raft snapshot until it has caught up with a leader, so a token that it lacks may be valid. Such a lookup
 * is held like an RPC, and then fails with {@code No cluster leader}, because clients take a 403 as final. Thread-safe.
 *
 * @param inCluster whether the server has a Raft configuration. Without one, there are no tokens to wait for
 */
public record HeldTokens(TokenResolver tokens, LeaderHold hold, BooleanSupplier inCluster) {

    public Reply<Permissions> of(String token) {
        if (hold.canServe(true) || !inCluster.getAsBoolean()) {
            return tokens.resolve(token);
        }
        return attempt(token)
                .otherwise(cause ->
                        LeaderHold.isRetried(cause) ? hold.call(true, () -> attempt(token)) : Reply.failed(cause));
    }

    private Reply<Permissions> attempt(String token) {
        boolean caughtUp = hold.canServe(true);
        return tokens.resolve(token)
                .otherwise(cause -> Reply.failed(
                        !caughtUp && ErrorCode.of(cause).isTokenMissing()
                                ? new TryAgainException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER)
                                : cause));
    }
}
