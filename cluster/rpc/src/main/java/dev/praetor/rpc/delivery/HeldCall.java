package dev.praetor.rpc.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.NotLeaderException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An RPC that needs a leader. It is waiting (for an election or a retry), running or finished. At the deadline a
 * waiting call fails immediately. A running call continues, because it may already have had an effect, but is not
 * retried. Thread-safe. The lock is not held while calling other code.
 */
final class HeldCall<T> {

    private enum Phase {
        WAITING,
        RUNNING,
        DONE
    }

    private final LeaderHold hold;
    private final boolean stale;
    private final Supplier<Reply<T>> call;
    private final PendingReply<T> result = new PendingReply<>(this::abandon);

    @GuardedBy("this")
    private Phase phase = Phase.WAITING;

    @GuardedBy("this")
    private boolean deadlinePassed;

    @GuardedBy("this")
    private @Nullable RpcException reason;

    @GuardedBy("this")
    private int attempts;

    @GuardedBy("this")
    private @Nullable Reply<T> running;

    @GuardedBy("this")
    private Timers.@Nullable Timeout deadline;

    @GuardedBy("this")
    private Timers.@Nullable Timeout retryTimer;

    HeldCall(LeaderHold hold, boolean stale, Supplier<Reply<T>> call) {
        this.hold = hold;
        this.stale = stale;
        this.call = call;
    }

    boolean stale() {
        return stale;
    }

    Reply<T> start() {
        attempt();
        return result;
    }

    /** Runs the call if it can be handled now; otherwise parks it. */
    void attempt() {
        if (!hold.canCall(stale)) {
            armDeadline();
            if (hold.park(this)) {
                removeIfDone();
                if (hold.isClosed()) {
                    expire();
                }
                return;
            }
        }
        synchronized (this) {
            if (phase != Phase.WAITING) {
                return;
            }
            phase = Phase.RUNNING;
            attempts++;
        }
        Reply<T> reply = call.get();
        boolean abandoned;
        synchronized (this) {
            running = reply;
            abandoned = phase == Phase.DONE;
        }
        if (abandoned) {
            reply.cancel();
            return;
        }
        reply.whenDone(this::onOutcome);
    }

    private void onOutcome(Outcome<T> outcome) {
        RpcException retryError = errorIfRetryable(outcome);
        if (retryError == null) {
            end();
            result.complete(outcome);
            return;
        }
        armDeadline();
        boolean expired;
        int failures;
        synchronized (this) {
            failures = attempts;
            reason = retryError;
            running = null;
            expired = deadlinePassed || hold.isClosed();
            if (phase == Phase.RUNNING) {
                phase = expired ? Phase.DONE : Phase.WAITING;
            }
        }
        if (expired) {
            fail();
            return;
        }
        Timers.Timeout next = hold.afterBackoff(failures, this::attempt);
        boolean finished;
        synchronized (this) {
            retryTimer = next;
            finished = phase == Phase.DONE;
        }
        if (finished) {
            next.cancel();
        }
    }

    /** Returns the error to report if a retryable failure runs out of time, or {@code null} for any other outcome. */
    private static @Nullable RpcException errorIfRetryable(Outcome<?> outcome) {
        if (!(outcome instanceof Outcome.Failure<?>(Throwable cause))) {
            return null;
        }
        return switch (cause) {
            case NotLeaderException notLeader -> noLeader();
            case TryAgainException again -> RpcException.from(again);
            default -> null;
        };
    }

    private synchronized void armDeadline() {
        if (deadline == null && phase != Phase.DONE) {
            deadline = hold.atDeadline(this::expire);
        }
    }

    /** Handles the race in which the call finishes while it is being parked. */
    private void removeIfDone() {
        boolean finished;
        synchronized (this) {
            finished = phase == Phase.DONE;
        }
        if (finished) {
            hold.forget(this);
        }
    }

    /** Handles the deadline, failing the call if it is waiting. */
    void expire() {
        synchronized (this) {
            deadlinePassed = true;
            if (phase != Phase.WAITING) {
                return;
            }
            phase = Phase.DONE;
        }
        fail();
    }

    private void fail() {
        end();
        hold.forget(this);
        result.fail(lastReason());
    }

    private synchronized RpcException lastReason() {
        return reason == null ? noLeader() : reason;
    }

    private static RpcException noLeader() {
        return new RpcException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER);
    }

    private void abandon() {
        Reply<T> interrupted;
        synchronized (this) {
            interrupted = running;
        }
        end();
        hold.forget(this);
        if (interrupted != null) {
            interrupted.cancel();
        }
    }

    private void end() {
        Timers.Timeout deadlineTimer;
        Timers.Timeout backoffTimer;
        synchronized (this) {
            phase = Phase.DONE;
            deadlineTimer = deadline;
            backoffTimer = retryTimer;
        }
        if (deadlineTimer != null) {
            deadlineTimer.cancel();
        }
        if (backoffTimer != null) {
            backoffTimer.cancel();
        }
    }
}
