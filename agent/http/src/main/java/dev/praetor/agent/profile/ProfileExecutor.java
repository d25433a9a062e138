package dev.praetor.agent.profile;

import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs profiling tasks on threads that may block.
 *
 * @param blocking runs each task on its own thread
 */
record ProfileExecutor(Executor blocking, Timers timers) {

    /** Builds a response immediately. */
    Reply<Response> now(Callable<Response> work) {
        return Reply.by(blocking, work);
    }

    /** Builds a response after a delay, unless the client disconnects first. */
    Reply<Response> after(Duration delay, Callable<Response> work) {
        AtomicReference<Timers.@Nullable Timeout> timeout = new AtomicReference<>();
        PendingReply<Response> reply = new PendingReply<>(() -> cancel(timeout.get()));
        timeout.set(timers.schedule(delay, () -> blocking.execute(() -> complete(reply, work))));
        return reply;
    }

    private static void cancel(Timers.@Nullable Timeout timeout) {
        if (timeout != null) {
            timeout.cancel();
        }
    }

    static void complete(PendingReply<Response> reply, Callable<Response> work) {
        try {
            reply.succeed(work.call());
        } catch (Exception e) {
            reply.fail(e);
        }
    }
}
