package dev.praetor.server.auth.remote;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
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

    private final BooleanSupplier tokensReplicated;
    private final TokenResolver local;
    private final RemoteTokenResolver primary;
    private final Clock clock;
    private final long startNanos;

    /** The primary's latest result for each token, for callers that cannot wait. */
    private final AclCache<Outcome<Permissions>> cache = new AclCache<>(_ -> 0);

    /**
     * @param tokensReplicated whether tokens have been replicated to this datacenter, so that a missing token does not
     *     exist
     * @param local resolves replicated tokens
     */
    public SecondaryTokenResolver(
            BooleanSupplier tokensReplicated, TokenResolver local, RemoteTokenResolver primary, Clock clock) {
        this.tokensReplicated = tokensReplicated;
        this.local = local;
        this.primary = primary;
        this.clock = clock;
        this.startNanos = clock.nanoTime();
    }

    /** Whether tokens can be resolved reliably. A server that has just started may not have found the primary yet. */
    public boolean isReady() {
        return tokensReplicated.getAsBoolean()
                || primary.hasResponse()
                || clock.nanoTime() - startNanos >= STARTUP_WAIT.toNanos();
    }

    @Override
    public @Nullable Reply<Permissions> resolveAsync(String token) {
        return tokensReplicated.getAsBoolean() ? local.resolveAsync(token) : resolveInPrimary(token);
    }

    private Reply<Permissions> resolveInPrimary(String token) {
        if (token.length() > RemoteTokenResolver.MAX_TOKEN_LENGTH) {
            return Reply.failed(RemoteTokenResolver.tooLong(token));
        }
        PendingReply<Permissions> permissions = new PendingReply<>();
        primary.of(token).whenDone(outcome -> {
            cache.put(token, outcome, clock.nanoTime());
            permissions.complete(outcome);
        });
        return permissions;
    }

    @Override
    public Permissions of(String token) {
        if (tokensReplicated.getAsBoolean()) {
            return local.of(token);
        }
        if (token.length() > RemoteTokenResolver.MAX_TOKEN_LENGTH) {
            throw RemoteTokenResolver.tooLong(token);
        }
        // Completes immediately if the token is cached. Otherwise the previous result applies until a new one arrives.
        resolveInPrimary(token).whenDone(outcome -> {});
        AclCache.Entry<Outcome<Permissions>> last = cache.get(token);
        Outcome<Permissions> outcome = last == null ? null : last.value();
        return switch (outcome) {
            case null -> throw new TryAgainException("the primary datacenter has not resolved this token yet");
            case Outcome.Success<Permissions>(Permissions permissions) -> permissions;
            case Outcome.Failure<Permissions>(Throwable cause) -> throw RpcException.from(cause);
        };
    }
}
