package dev.praetor.protocol;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.function.Supplier;

/** Limits the wait for a reply. */
public final class TimeLimit {

    private TimeLimit() {}

    /** Returns a reply that fails, and cancels the original, once the limit has passed. */
    public static <T> Reply<T> within(Timers timers, Duration limit, Reply<T> reply) {
        return within(timers, limit, reply, () -> new RpcException("timed out after " + limit.toMillis() + " ms"));
    }

    /** The same with another failure. A reply that is ready needs no timer. */
    public static <T> Reply<T> within(Timers timers, Duration limit, Reply<T> reply, Supplier<Exception> failure) {
        PendingReply<T> result = new PendingReply<>(reply::cancel);
        reply.whenDone(result::complete);
        if (result.isCompleted()) {
            return result;
        }
        Timers.Timeout timeout = timers.schedule(limit, () -> {
            reply.cancel();
            result.fail(failure.get());
        });
        return result.whenEnded(timeout::cancel);
    }
}
