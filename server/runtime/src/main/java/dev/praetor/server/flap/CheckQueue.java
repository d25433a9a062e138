package dev.praetor.server.flap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.state.catalog.CheckKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs the writes to each check one at a time, in arrival order. The quota counts waiting writes as in flight.
 * Thread-safe; this object's lock is never held while a write runs.
 */
final class CheckQueue {
    private final Executor executor;

    @GuardedBy("this")
    private final Map<CheckKey, CompletableFuture<Boolean>> lastWrites = new HashMap<>();

    /** @param executor starts the writes that had to wait */
    CheckQueue(Executor executor) {
        this.executor = executor;
    }

    /** Starts a write once the earlier writes to its checks have completed. Canceling the reply does not stop it. */
    <T> Reply<T> submit(Set<CheckKey> checks, Supplier<Reply<T>> write) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        PendingReply<T> reply = new PendingReply<>();
        Runnable start = () -> Reply.defer(write).whenDone(outcome -> {
            leave(checks, done);
            done.complete(true);
            reply.complete(outcome);
        });
        CompletableFuture<?>[] earlier = enter(checks, done);
        if (earlier.length == 0) {
            start.run();
        } else {
            var _ = CompletableFuture.allOf(earlier)
                    .thenRunAsync(start, executor)
                    .exceptionally(rejected -> {
                        done.complete(false);
                        reply.fail(rejected);
                        return null;
                    });
        }
        return reply;
    }

    private synchronized CompletableFuture<?>[] enter(Set<CheckKey> checks, CompletableFuture<Boolean> write) {
        List<CompletableFuture<Boolean>> earlier = new ArrayList<>();
        for (CheckKey check : checks) {
            CompletableFuture<Boolean> last = lastWrites.put(check, write);
            if (last != null) {
                earlier.add(last);
            }
        }
        return earlier.toArray(CompletableFuture<?>[]::new);
    }

    private synchronized void leave(Set<CheckKey> checks, CompletableFuture<Boolean> write) {
        checks.forEach(check -> lastWrites.remove(check, write));
    }

    synchronized boolean isIdle(CheckKey check) {
        return !lastWrites.containsKey(check);
    }
}
