package dev.praetor.agent.limit;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Delays RPCs that exceed a rate until they fit. Waiting calls are not served in order. Thread-safe. */
public final class PacedRouter implements Router {

    /** A waiting call checks the limit at least this often, so that it sees a reload. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    private final Router router;
    private final Supplier<RateLimit> limit;
    private final Clock clock;
    private final Timers timers;
    private final TokenBucket bucket;

    public PacedRouter(Router router, Supplier<RateLimit> limit, Clock clock, Timers timers) {
        this.router = router;
        this.limit = limit;
        this.clock = clock;
        this.timers = timers;
        this.bucket = new TokenBucket(clock.nanoTime());
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Duration delay = bucket.acquireOrDelay(limit.get(), clock.nanoTime());
        if (delay.isZero()) {
            return router.call(method, request, caller);
        }
        AtomicBoolean canceled = new AtomicBoolean();
        PendingReply<Boolean> turn = new PendingReply<>(() -> canceled.set(true));
        awaitTurn(delay, turn, canceled);
        return turn.then(_ -> router.call(method, request, caller));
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
