package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a local service changes or a timeout expires. Releases its resources on completion or cancellation. State
 * is guarded by this object's lock.
 */
final class HashWait {

    private final LocalApi api;
    private final String id;
    private final LocalService known;
    private final Duration time;
    private final PendingReply<Done> reply = new PendingReply<>(this::release);
    private Timers.@Nullable Timeout timeout;
    private LocalState.@Nullable Subscription subscription;
    private boolean ended;

    /**
     * @param known the version of the service that the client has
     */
    HashWait(LocalApi api, String id, LocalService known, Duration time) {
        this.api = api;
        this.id = id;
        this.known = known;
        this.time = time;
    }

    Reply<Done> begin() {
        synchronized (this) {
            subscription = api.state().listen(change -> checkForChange());
            timeout = api.timers().schedule(time, this::end);
        }
        checkForChange();
        return reply;
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged service keeps its identity
    private void checkForChange() {
        if (api.state().snapshot().service(id) != known) {
            end();
        }
    }

    private void end() {
        release();
        reply.succeed(Done.DONE);
    }

    private void release() {
        Timers.Timeout waiting;
        LocalState.Subscription listening;
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            waiting = timeout;
            listening = subscription;
        }
        if (waiting != null) {
            waiting.cancel();
        }
        if (listening != null) {
            listening.close();
        }
    }
}
