package dev.praetor.agent.limit;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Delays RPCs that exceed a rate until they fit. Waiting calls are not served in order. Thread-safe. */
public final class Pacer {

    /** A waiting call checks the limit at least this often, so that it sees a reload. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    private final Supplier<RateLimit> limit;
    private final Clock clock;
    private final Timers timers;
    private final TokenBucket bucket;

    public Pacer(Supplier<RateLimit> limit, Clock clock, Timers timers) {
        this.limit = limit;
        this.clock = clock;
        this.timers = timers;
        this.bucket = new TokenBucket(clock.nanoTime());
    }

    public <T> Reply<T> run(Supplier<Reply<T>> call) {
        Duration delay = bucket.acquireOrDelay(limit.get(), clock.nanoTime());
        if (delay.isZero()) {
            return call.get();
        }
        AtomicBoolean canceled = new AtomicBoolean();
        PendingReply<Boolean> turn = new PendingReply<>(() -> canceled.set(true));
        awaitTurn(delay, turn, canceled);
        return turn.then(_ -> call.get());
    }

    private void awaitTurn(Duration delay, PendingReply<Boolean> turn, AtomicBoolean canceled) {
        timers.schedule(delay.compareTo(MAX_DELAY) < 0 ? delay : MAX_DELAY, () -> {
            if (canceled.get()) {
                return;
            }
            Duration remaining = bucket.acquireOrDelay(limit.get(), clock.nanoTime());
            if (remaining.isZero()) {
                turn.succeed(true);
            } else {
                awaitTurn(remaining, turn, canceled);
            }
        });
    }
}
