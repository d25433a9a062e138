package dev.praetor.server.ca;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.ca.provider.CommonSettings;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

/** Enforces {@code CSRMaxPerSecond} or {@code CSRMaxConcurrent} (semantics.md 12.3). Thread-safe. */
final class SignLimiter {

    /** How long a request may wait for its turn. */
    private static final Duration MAX_WAIT = Duration.ofMillis(500);

    private final Clock clock;
    private final Timers timers;

    @GuardedBy("this")
    private final Set<PendingReply<Boolean>> queue = new LinkedHashSet<>();

    @GuardedBy("this")
    private double rate;

    @GuardedBy("this")
    private long nextTurnNanos;

    @GuardedBy("this")
    private int running;

    SignLimiter(Clock clock, Timers timers) {
        this.clock = clock;
        this.timers = timers;
    }

    /** Runs an operation when the limits allow it, or fails with {@link CaErrors#RATE_LIMITED}. */
    <T> Reply<T> run(CommonSettings settings, Supplier<Reply<T>> operation) {
        if (settings.csrPerSecond() > 0) {
            return nextTurn(settings.csrPerSecond()).then(_ -> operation.get());
        }
        if (settings.csrConcurrency() <= 0) {
            return operation.get();
        }
        // The caller cannot cancel the operation, so its slot is always released.
        PendingReply<T> result = new PendingReply<>();
        acquire(settings.csrConcurrency()).whenDone(slot -> {
            if (slot instanceof Outcome.Failure<Boolean>(Throwable cause)) {
                result.fail(cause);
                return;
            }
            Reply.defer(operation).whenDone(outcome -> {
                release();
                result.complete(outcome);
            });
        });
        return result;
    }

    private synchronized Reply<Boolean> nextTurn(double perSecond) {
        long now = clock.nanoTime();
        long wait = perSecond == rate ? Math.max(0, nextTurnNanos - now) : 0;
        if (wait > MAX_WAIT.toNanos()) {
            return Reply.failed(new RpcException(ErrorCode.RATE_LIMITED, CaErrors.RATE_LIMITED));
        }
        rate = perSecond;
        nextTurnNanos = now + wait + (long) Math.min(1e9 / perSecond, 1e18);
        if (wait == 0) {
            return Reply.of(true);
        }
        PendingReply<Boolean> turn = new PendingReply<>();
        timers.schedule(Duration.ofNanos(wait), () -> turn.succeed(true));
        return turn;
    }

    private synchronized Reply<Boolean> acquire(int slots) {
        if (running < slots) {
            running++;
            return Reply.of(true);
        }
        PendingReply<Boolean> slot = new PendingReply<>();
        queue.add(slot);
        timers.schedule(MAX_WAIT, () -> {
            if (dequeue(slot)) {
                slot.fail(new RpcException(ErrorCode.RATE_LIMITED, CaErrors.RATE_LIMITED));
            }
        });
        return slot;
    }

    private synchronized boolean dequeue(PendingReply<Boolean> slot) {
        return queue.remove(slot);
    }

    private void release() {
        PendingReply<Boolean> next;
        synchronized (this) {
            if (queue.isEmpty()) {
                running--;
                return;
            }
            next = queue.iterator().next();
            queue.remove(next);
        }
        next.succeed(true);
    }
}
