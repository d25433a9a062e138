package dev.praetor.agent.http;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.protocol.RpcException;
import java.time.Duration;

/** Limits the wait for a reply, where a partial response is better than a late one. */
public final class TimeLimit {

    private TimeLimit() {}

    /** Returns a reply that fails, and cancels the original, once the limit has passed. */
    public static <T> Reply<T> within(Timers timers, Duration limit, Reply<T> reply) {
        PendingReply<T> result = new PendingReply<>(reply::cancel);
        Timers.Timeout timeout = timers.schedule(limit, () -> {
            result.fail(new RpcException("timed out after " + limit.toMillis() + " ms"));
            reply.cancel();
        });
        reply.whenDone(outcome -> {
            timeout.cancel();
            result.complete(outcome);
        });
        return result;
    }
}
