package dev.praetor.server.auth.remote;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.server.auth.Rights;
import dev.praetor.server.auth.TokenRights;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.TryAgainException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves tokens in a secondary datacenter: from replicated tokens if available, otherwise from the primary datacenter
 * (semantics.md 11.13). Thread-safe.
 */
public final class PrimaryRights implements TokenRights {

    /**
     * How long after startup requests wait for the primary's first response. It is shorter than the RPC hold timeout,
     * so that {@code acl.down_policy} applies before requests time out.
     */
    private static final Duration STARTUP_WAIT = Duration.ofSeconds(5);

    private final BooleanSupplier copied;
    private final TokenRights copies;
    private final RemoteRights primary;
    private final Clock clock;
    private final long startNanos;

    /** The primary's latest result for each token, for callers that cannot wait. */
    private final Remembered<Outcome<Rights>> told = new Remembered<>(_ -> 0);

    /**
     * @param copied whether tokens have been replicated to this datacenter, so that a missing token does not exist
     * @param copies resolves replicated tokens
     */
    public PrimaryRights(BooleanSupplier copied, TokenRights copies, RemoteRights primary, Clock clock) {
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
    public @Nullable Reply<Rights> ask(String token) {
        return copied.getAsBoolean() ? copies.ask(token) : asked(token);
    }

    private Reply<Rights> asked(String token) {
        if (token.length() > RemoteRights.MAX_TOKEN_LENGTH) {
            return Reply.failed(RemoteRights.tooLong(token));
        }
        PendingReply<Rights> rights = new PendingReply<>();
        primary.of(token).whenDone(outcome -> {
            told.put(token, outcome, clock.nanoTime());
            rights.complete(outcome);
        });
        return rights;
    }

    @Override
    public Rights of(String token) {
        if (copied.getAsBoolean()) {
            return copies.of(token);
        }
        if (token.length() > RemoteRights.MAX_TOKEN_LENGTH) {
            throw RemoteRights.tooLong(token);
        }
        // Completes immediately if the token is cached. Otherwise the previous result applies until a new one arrives.
        asked(token).whenDone(outcome -> {});
        Remembered.Told<Outcome<Rights>> last = told.get(token);
        Outcome<Rights> outcome = last == null ? null : last.value();
        return switch (outcome) {
            case null -> throw new TryAgainException("the primary datacenter has not resolved this token yet");
            case Outcome.Success<Rights>(Rights rights) -> rights;
            case Outcome.Failure<Rights>(Throwable cause) -> throw new RpcException(String.valueOf(cause.getMessage()));
        };
    }
}
