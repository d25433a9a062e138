package dev.praetor.migration.standby;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.delivery.LeaderHold;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends each request to the cluster that has the current state, or holds it. When the other cluster takes over, reads
 * in progress start again there. A write is repeated only after an attempt that had no effect.
 *
 * <p>Thread-safe. The lock also guards the fields of each call, and is not held while an attempt or a reply runs.
 */
final class RequestSwitch {
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    /** Reads retry less often as their number grows, so that a fleet's queries cannot keep a core busy. */
    private static final Duration RETRY_DELAY_PER_CALL = Duration.ofNanos(100_000);

    private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(2);

    private final Clock clock;
    private final Timers timers;
    private final Executor executor;
    private final CallTimes times;
    private final HeapPool memory;

    @GuardedBy("this")
    private final Set<Call<?>> calls = new LinkedHashSet<>();

    private volatile Route route = Route.INITIAL;

    @GuardedBy("this")
    private int runningWrites;

    @FunctionalInterface
    interface Attempt<T> {
        /**
         * Sends the request once. Throws or fails with {@link TryAgainException} if it may be sent again.
         *
         * @param delayed whether the caller has already waited, so that blocking again could exceed its deadline
         */
        Reply<T> run(boolean relayed, boolean delayed);
    }

    /** @param maxBytes limits the total size of the requests in progress */
    RequestSwitch(Clock clock, Timers timers, Executor executor, CallTimes times, long maxBytes) {
        this.clock = clock;
        this.timers = timers;
        this.executor = executor;
        this.times = times;
        this.memory = HeapPool.of(HeapShare.RELAYED_CALLS, maxBytes);
    }

    Route route() {
        return route;
    }

    /** @param size the memory that the request holds, in bytes; 0 if the caller bounds it */
    <T> Reply<T> call(CallKind kind, long size, Attempt<T> attempt) {
        Call<T> call = new Call<>(kind, size, attempt);
        synchronized (this) {
            if (!memory.tryReserve(size, size)) {
                // Consul agents match the start of this message to decide to retry.
                return Reply.failed(new RpcException(
                        ErrorCode.RATE_LIMITED,
                        "rate limit exceeded, try again later or against a different"
                                + " server: relayed and held requests use the limit of " + memory.describeLimit()));
            }
            calls.add(call);
        }
        start(call);
        return call.result;
    }

    void setRoute(Route next) {
        List<Call<?>> waiting = new ArrayList<>();
        List<Reply<?>> abandoned = new ArrayList<>();
        synchronized (this) {
            boolean switched = next.relayed() != route.relayed();
            route = next;
            for (Call<?> call : calls) {
                if (switched && call.running != null && call.kind != CallKind.WRITE) {
                    abandoned.add(call.running);
                    endAttempt(call);
                }
                if (call.running == null) {
                    call.retryUntil = null;
                    waiting.add(call);
                }
            }
        }
        // Writes go first, because thousands of blocking queries may be waiting.
        waiting.sort(Comparator.comparing(call -> call.kind != CallKind.WRITE));
        waiting.forEach(call -> executor.execute(() -> start(call)));
        abandoned.forEach(Reply::cancel);
    }

    /** Blocks until no write is running, or until the timeout. */
    synchronized void awaitWrites(Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (runningWrites > 0 && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
    }

    private <T> void start(Call<T> call) {
        PendingReply<Boolean> trigger = new PendingReply<>();
        Reply<T> attempt;
        boolean relayed;
        int number;
        synchronized (this) {
            if (call.running != null || !calls.contains(call)) {
                return;
            }
            call.cancelTimer();
            if (route.held() && call.kind != CallKind.STALE_READ) {
                call.delayed = true;
                call.timer = timers.schedule(
                        route.stopped() ? Duration.ZERO : times.call().get(), () -> expire(call));
                return;
            }
            boolean delayed = call.delayed;
            relayed = route.relayed();
            // The attempt can be canceled from now on, but runs outside the lock.
            attempt = trigger.then(toConsul -> call.attempt.run(toConsul, delayed));
            number = ++call.attempts;
            call.running = attempt;
            runningWrites += call.kind == CallKind.WRITE ? 1 : 0;
        }
        attempt.whenDone(outcome -> onOutcome(call, number, outcome));
        trigger.succeed(relayed);
    }

    private <T> void onOutcome(Call<T> call, int number, Outcome<T> outcome) {
        Outcome<T> result = outcome;
        synchronized (this) {
            if (call.running == null || call.attempts != number) {
                return;
            }
            endAttempt(call);
            if (outcome instanceof Outcome.Failure<T>(TryAgainException again)) {
                if (call.retryUntil == null) {
                    call.retryUntil = clock.nanoTime() + times.hold().toNanos();
                }
                if (call.retryUntil - clock.nanoTime() > 0) {
                    call.timer = timers.schedule(retryDelay(call), () -> executor.execute(() -> start(call)));
                    return;
                }
                result = new Outcome.Failure<>(RpcException.from(again));
            }
            remove(call);
        }
        call.result.complete(result);
    }

    @GuardedBy("this")
    private Duration retryDelay(Call<?> call) {
        long nanos = call.kind == CallKind.WRITE ? 0 : RETRY_DELAY_PER_CALL.toNanos() * calls.size();
        return Duration.ofNanos(Math.clamp(nanos, RETRY_DELAY.toNanos(), MAX_RETRY_DELAY.toNanos()));
    }

    private void expire(Call<?> call) {
        synchronized (this) {
            if (call.running != null || !remove(call)) {
                return;
            }
        }
        String reason = route.stopped()
                ? "Praetor has stopped because of a conflict with Consul; see praetor migrate status"
                : "the migration is still holding requests";
        call.result.fail(new RpcException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER + ": " + reason));
    }

    private void cancel(Call<?> call) {
        Reply<?> running;
        synchronized (this) {
            running = call.running;
            endAttempt(call);
            remove(call);
        }
        if (running != null) {
            running.cancel();
        }
    }

    @GuardedBy("this")
    private void endAttempt(Call<?> call) {
        if (call.running != null && call.kind == CallKind.WRITE && --runningWrites == 0) {
            notifyAll();
        }
        call.running = null;
        call.delayed = true;
    }

    @GuardedBy("this")
    private boolean remove(Call<?> call) {
        call.cancelTimer();
        boolean removed = calls.remove(call);
        memory.release(removed ? call.size : 0);
        return removed;
    }

    private final class Call<T> {
        private final CallKind kind;
        private final long size;
        private final Attempt<T> attempt;
        private final PendingReply<T> result = new PendingReply<>(() -> cancel(this));
        private @Nullable Reply<T> running;
        private Timers.@Nullable Timeout timer;
        private boolean delayed;
        private int attempts;
        private @Nullable Long retryUntil;

        Call(CallKind kind, long size, Attempt<T> attempt) {
            this.kind = kind;
            this.size = size;
            this.attempt = attempt;
        }

        void cancelTimer() {
            if (timer != null) {
                timer.cancel();
                timer = null;
            }
        }
    }
}
