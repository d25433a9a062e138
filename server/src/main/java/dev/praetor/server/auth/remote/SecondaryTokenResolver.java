package dev.praetor.server.auth.remote;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.auth.TokenResolver;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.TryAgainException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves tokens in a secondary datacenter: from replicated tokens if available, otherwise from the primary datacenter
 * (semantics.md 11.13). Thread-safe.
 */
public final class SecondaryTokenResolver implements TokenResolver {

    /**
     * How long after startup requests wait for the primary's first response. It is shorter than the RPC hold timeout,
     * so that {@code acl.down_policy} applies before requests time out.
     */
    private static final Duration STARTUP_WAIT = Duration.ofSeconds(5);

    private final BooleanSupplier copied;
    private final TokenResolver copies;
    private final RemoteTokenResolver primary;
    private final Clock clock;
    private final long startNanos;

    /** The primary's latest result for each token, for callers that cannot wait. */
    private final AclCache<Outcome<Permissions>> told = new AclCache<>(_ -> 0);

    /**
     * @param copied whether tokens have been replicated to this datacenter, so that a missing token does not exist
     * @param copies resolves replicated tokens
     */
    public SecondaryTokenResolver(
            BooleanSupplier copied, TokenResolver copies, RemoteTokenResolver primary, Clock clock) {
        this.copied = copied;
        this.copies = copies;
        this.primary = primary;
        this.clock = clock;
        this.startNanos = clock.nanoTime();
    }

    /** Whether tokens can be resolved reliably. A server that has just started may not have found the primary yet. */
    public boolean isPrepared() {
        return copied.getAsBoolean() || primary.hasAnswer() || clock.nanoTime() - startNanos >= STARTUP_WAIT.toNanos();
    }

    @Override
    public @Nullable Reply<Permissions> ask(String token) {
        return copied.getAsBoolean() ? copies.ask(token) : asked(token);
    }

    private Reply<Permissions> asked(String token) {
        if (token.length() > RemoteTokenResolver.MAX_TOKEN_LENGTH) {
            return Reply.failed(RemoteTokenResolver.tooLong(token));
        }
        PendingReply<Permissions> rights = new PendingReply<>();
        primary.of(token).whenDone(outcome -> {
            told.put(token, outcome, clock.nanoTime());
            rights.complete(outcome);
        });
        return rights;
    }

    @Override
    public Permissions of(String token) {
        if (copied.getAsBoolean()) {
            return copies.of(token);
        }
        if (token.length() > RemoteTokenResolver.MAX_TOKEN_LENGTH) {
            throw RemoteTokenResolver.tooLong(token);
        }
        // Completes immediately if the token is cached. Otherwise the previous result applies until a new one arrives.
        asked(token).whenDone(outcome -> {});
        AclCache.Told<Outcome<Permissions>> last = told.get(token);
        Outcome<Permissions> outcome = last == null ? null : last.value();
        return switch (outcome) {
            case null -> throw new TryAgainException("the primary datacenter has not resolved this token yet");
            case Outcome.Success<Permissions>(Permissions rights) -> rights;
            case Outcome.Failure<Permissions>(Throwable cause) ->
                throw new RpcException(String.valueOf(cause.getMessage()));
        };
    }
}
