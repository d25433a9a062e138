package dev.praetor.agent.event;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A blocking query that waits for a new event or a timeout. Releases its resources when it completes or is canceled.
 * State is guarded by this object's lock.
 */
final class EventWait {

    private final UserEvents events;
    private final String name;
    private final Predicate<String> visible;
    private final @Unsigned long known;
    private final PendingReply<UserEvents.Found> reply = new PendingReply<>(this::release);
    private Timers.@Nullable Timeout timeout;
    private boolean ended;

    /**
     * @param visible selects the event names that the caller may see
     * @param known the client's index
     */
    EventWait(UserEvents events, String name, Predicate<String> visible, @Unsigned long known) {
        this.events = events;
        this.name = name;
        this.visible = visible;
        this.known = known;
    }

    /** Starts waiting. Call once, after registering with {@link UserEvents}. */
    Reply<UserEvents.Found> begin(Timers timers, Duration time) {
        check();
        synchronized (this) {
            if (!ended) {
                timeout = timers.schedule(time, this::end);
            }
        }
        return reply;
    }

    /** Called when an event of any name arrives. */
    void check() {
        if (events.find(name, visible).index() != known) {
            end();
        }
    }

    private void end() {
        release();
        reply.succeed(events.find(name, visible));
    }

    private void release() {
        Timers.Timeout pending;
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            pending = timeout;
        }
        events.forget(this);
        if (pending != null) {
            pending.cancel();
        }
    }
}
