package dev.praetor.rpc.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.NotLeaderException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Holds RPCs that need a leader until one is elected, for at most {@code rpc_hold_timeout} (semantics.md 1.2). An RPC
 * rejected by a former leader is retried with jittered backoff, so that retries do not all arrive at once. No thread
 * blocks.
 *
 * <p>Thread-safe. The lock is not held while calling other code.
 */
public final class LeaderHold {

    /** The error for an RPC that timed out waiting for a leader. */
    public static final String NO_LEADER = "No cluster leader";

    private final Duration timeout;
    private final Timers timers;
    private final Executor executor;
    private final RandomGenerator random;

    @GuardedBy("this")
    private final Set<HeldCall<?>> parked = new HashSet<>();

    private final boolean forwards;
    private final BooleanSupplier caughtUp;
    private volatile boolean leading;
    private volatile boolean leaderKnown;
    private volatile boolean leaderSeen;
    private volatile boolean hasLed;
    private volatile boolean bypassed;
    private volatile boolean closed;

    /**
     * @param timeout how long an RPC is held, usually 7 s
     * @param executor runs the RPCs that an election releases
     * @param random the source of jitter; must be thread-safe
     * @param forwards whether RPCs can be forwarded to a remote leader instead of waiting for this server to become
     *     leader
     * @param caughtUp whether this follower's state is complete enough for stale reads; until then they are forwarded
     */
    public LeaderHold(
            Duration timeout,
            Timers timers,
            Executor executor,
            RandomGenerator random,
            boolean forwards,
            BooleanSupplier caughtUp) {
        this.timeout = timeout;
        this.timers = timers;
        this.executor = executor;
        this.random = random;
        this.forwards = forwards;
        this.caughtUp = caughtUp;
    }

    /**
     * Creates the hold for a client agent. Its servers track the leader, so RPCs never wait for an election here. Takes
     * the same parameters as the constructor.
     */
    public static LeaderHold ofClient(Duration timeout, Timers timers, Executor executor, RandomGenerator random) {
        LeaderHold hold = new LeaderHold(timeout, timers, executor, random, true, () -> false);
        hold.leaderKnown = true;
        return hold;
    }

    /**
     * Runs an RPC as soon as this server or the leader can handle it.
     *
     * @param stale whether any server that has caught up with a leader may respond
     * @param call runs the RPC; called again only after an attempt that had no effect
     * @return fails with {@code No cluster leader} on timeout
     */
    public <T> Reply<T> call(boolean stale, Supplier<Reply<T>> call) {
        if (closed) {
            return Reply.failed(new RpcException(ErrorCode.NO_LEADER, NO_LEADER));
        }
        return new HeldCall<>(this, stale, call).start();
    }

    /** Returns whether an attempt that failed with this error had no effect, so that {@link #call} tries again. */
    public static boolean isRetried(Throwable cause) {
        return cause instanceof NotLeaderException || cause instanceof TryAgainException;
    }

    /** Fails all waiting and future RPCs. */
    public void close() {
        List<HeldCall<?>> waiting;
        synchronized (this) {
            closed = true;
            waiting = List.copyOf(parked);
            parked.clear();
        }
        waiting.forEach(HeldCall::expire);
    }

    Duration timeout() {
        return timeout;
    }

    boolean isClosed() {
        return closed;
    }

    /** Called when the leader changes. {@code hasLeader} is whether this server knows one. */
    public void leadership(boolean isLeader, boolean hasLeader) {
        List<HeldCall<?>> released = new ArrayList<>();
        synchronized (this) {
            leading = isLeader;
            leaderKnown = isLeader || hasLeader;
            leaderSeen |= leaderKnown;
            hasLed |= leading;
            for (HeldCall<?> call : parked) {
                if (canCall(call.stale())) {
                    released.add(call);
                }
            }
            released.forEach(parked::remove);
        }
        for (HeldCall<?> call : released) {
            executor.execute(call::attempt);
        }
    }

    /** Sets whether stale reads go to the leader too, because a stalled disk keeps the local state from advancing. */
    public void setBypassed(boolean bypassed) {
        this.bypassed = bypassed;
    }

    public boolean isBypassed() {
        return bypassed;
    }

    /** Returns the number of RPCs waiting for an election. */
    public synchronized int parked() {
        return parked.size();
    }

    /** Returns whether this server may handle an RPC itself. */
    public boolean canServe(boolean stale) {
        return (leading || (stale && !bypassed && leaderSeen && (hasLed || caughtUp.getAsBoolean()))) && !closed;
    }

    /** Returns whether an RPC can run now, either locally or on the leader. */
    boolean canCall(boolean stale) {
        return canServe(stale) || (forwards && leaderKnown && !closed);
    }

    /** Parks an RPC unless it can run now. Returns whether it was parked. */
    synchronized boolean park(HeldCall<?> call) {
        if (canCall(call.stale())) {
            return false;
        }
        parked.add(call);
        return true;
    }

    synchronized void forget(HeldCall<?> call) {
        parked.remove(call);
    }

    /** Returns a reply that fails after a delay. */
    public <T> Reply<T> failAfter(Duration delay, RpcException error) {
        PendingReply<T> reply = new PendingReply<>();
        timers.schedule(delay, () -> executor.execute(() -> reply.fail(error)));
        return reply;
    }

    Timers.Timeout atDeadline(Runnable task) {
        return timers.schedule(timeout, task);
    }

    /**
     * Schedules a retry with jittered backoff: up to 100 ms per attempt so far, capped at a sixteenth of the hold
     * timeout.
     */
    Timers.Timeout afterBackoff(int attempts, Runnable task) {
        long max = Math.min(timeout.toNanos() / 16, Duration.ofMillis(100).toNanos() * Math.min(attempts, 16));
        long delayNanos = max / 2 + (long) (random.nextDouble() * (max / 2.0));
        return timers.schedule(Duration.ofNanos(delayNanos), () -> executor.execute(task));
    }
}
