package dev.praetor.agent.event;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A blocking query that waits for a new event or a timeout. Releases its resources when it completes or is canceled.
 * Thread-safe.
 */
final class EventWait {

    private final UserEvents events;
    private final String name;
    private final Predicate<String> visible;
    private final @Unsigned long clientIndex;
    private final PendingReply<UserEvents.QueryResult> reply = new PendingReply<>(this::release);

    @GuardedBy("this")
    private Timers.@Nullable Timeout timeout;

    @GuardedBy("this")
    private boolean ended;

    /**
     * @param visible selects the event names that the caller may see
     * @param clientIndex the client's index
     */
    EventWait(UserEvents events, String name, Predicate<String> visible, @Unsigned long clientIndex) {
        this.events = events;
        this.name = name;
        this.visible = visible;
        this.clientIndex = clientIndex;
    }

    /** Starts waiting. Call once, after registering with {@link UserEvents}. */
    Reply<UserEvents.QueryResult> begin(Timers timers, Duration maxWait) {
        check();
        synchronized (this) {
            if (!ended) {
                timeout = timers.schedule(maxWait, this::end);
            }
        }
        return reply;
    }

    /** Called when an event of any name arrives. */
    void check() {
        if (events.find(name, visible).index() != clientIndex) {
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
        events.removeWaiter(this);
        if (pending != null) {
            pending.cancel();
        }
    }
}
