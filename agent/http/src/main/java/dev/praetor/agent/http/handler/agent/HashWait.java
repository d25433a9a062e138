package dev.praetor.agent.http.handler.agent;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a local service changes or a timeout expires. Releases its resources on completion or cancellation.
 * Thread-safe.
 */
final class HashWait {

    private final LocalApi api;
    private final String id;
    private final LocalService knownService;
    private final Duration maxWait;
    private final PendingReply<Done> reply = new PendingReply<>(this::release);

    @GuardedBy("this")
    private Timers.@Nullable Timeout timeout;

    @GuardedBy("this")
    private LocalState.@Nullable Subscription subscription;

    @GuardedBy("this")
    private boolean ended;

    /**
     * @param knownService the version of the service that the client has
     */
    HashWait(LocalApi api, String id, LocalService knownService, Duration maxWait) {
        this.api = api;
        this.id = id;
        this.knownService = knownService;
        this.maxWait = maxWait;
    }

    Reply<Done> begin() {
        synchronized (this) {
            subscription = api.state().listen(change -> checkForChange());
            timeout = api.timers().schedule(maxWait, this::end);
        }
        checkForChange();
        return reply;
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged service keeps its identity
    private void checkForChange() {
        if (api.state().snapshot().service(id) != knownService) {
            end();
        }
    }

    private void end() {
        release();
        reply.succeed(Done.DONE);
    }

    private void release() {
        Timers.Timeout timer;
        LocalState.Subscription activeSubscription;
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            timer = timeout;
            activeSubscription = subscription;
        }
        if (timer != null) {
            timer.cancel();
        }
        if (activeSubscription != null) {
            activeSubscription.close();
        }
    }
}
