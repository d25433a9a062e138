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
 * The rights of tokens in a datacenter that is not the primary one: from its own copies where there are some, else from the primary (semantics.md 11.13). Any thread.
 */
public final class PrimaryRights implements TokenRights {

    /** How long requests are held after the start until the primary answers. It is shorter than they can be held, so that then acl.down_policy counts. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(5);

    private final BooleanSupplier copied;
    private final TokenRights copies;
    private final RemoteRights primary;
    private final Clock clock;
    private final long startNanos;

    /** What the primary told last of each token, for who cannot wait for another answer. */
    private final Remembered<Outcome<Rights>> told = new Remembered<>(_ -> 0);

    /**
     * Knows nothing of the primary yet.
     *
     * @param copied whether tokens were copied to this datacenter, so that a token which is not among them does not exist
     * @param copies the rights of those
     */
    public PrimaryRights(BooleanSupplier copied, TokenRights copies, RemoteRights primary, Clock clock) {
        this.copied = copied;
        this.copies = copies;
        this.primary = primary;
        this.clock = clock;
        this.startNanos = clock.nanoTime();
    }

    /** Whether what tokens allow is known as well as it can be. A server that has just started may not have found the primary yet. */
    public boolean isPrepared() {
        return copied.getAsBoolean() || primary.hasAnswer() || clock.nanoTime() - startNanos >= FIRST_ANSWER.toNanos();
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
        // Has its answer at once if the primary told of the token lately; if not, the one before counts until there is
        // another.
        asked(token).whenDone(outcome -> {});
        Remembered.Told<Outcome<Rights>> last = told.get(token);
        Outcome<Rights> outcome = last == null ? null : last.value();
        return switch (outcome) {
            case null -> throw new TryAgainException("the primary datacenter was not asked about this token yet");
            case Outcome.Success<Rights>(Rights rights) -> rights;
            case Outcome.Failure<Rights>(Throwable cause) -> throw new RpcException(String.valueOf(cause.getMessage()));
        };
    }
}
