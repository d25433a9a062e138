package dev.praetor.server.auth.remote;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Coalesces concurrent calls with the same key into one. The call continues even if its callers cancel. Thread-safe.
 * The lock is not held during callbacks.
 */
final class SingleFlight<T> {

    @GuardedBy("this")
    private final Map<String, List<PendingReply<T>>> waiting = new HashMap<>();

    /**
     * Starts a call, or joins the one in flight.
     *
     * @param key identifies equivalent calls
     * @param request starts the call; not invoked if one is in flight
     */
    Reply<T> call(String key, Supplier<Reply<T>> request) {
        PendingReply<T> waiter = new PendingReply<>();
        synchronized (this) {
            List<PendingReply<T>> others = waiting.get(key);
            if (others != null) {
                others.add(waiter);
                return waiter;
            }
            waiting.put(key, new ArrayList<>(List.of(waiter)));
        }
        Reply.defer(request).whenDone(outcome -> completeAll(key, outcome));
        return waiter;
    }

    private void completeAll(String key, Outcome<T> outcome) {
        List<PendingReply<T>> waiters;
        synchronized (this) {
            waiters = waiting.remove(key);
        }
        if (waiters != null) {
            waiters.forEach(reply -> reply.complete(outcome));
        }
    }
}
