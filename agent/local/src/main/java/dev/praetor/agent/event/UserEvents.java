package dev.praetor.agent.event;

import dev.praetor.agent.local.LocalState;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.event.UserEvent;
import dev.praetor.model.event.UserEventEncoding;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.protocol.event.EventReceiver;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the user events that match this agent and notifies waiters. Thread-safe; the list is replaced under this
 * object's lock. Waiters are notified on an executor, so that delivery stays fast.
 */
public final class UserEvents implements EventReceiver {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** The remote exec event, which is never listed. */
    private static final String REMOTE_EXECUTION = "_rexec";

    private final String nodeName;
    private final LocalState local;
    private final Timers timers;
    private final Executor executor;
    private final AtomicBoolean notifyPending = new AtomicBoolean();
    private final Set<EventWait> waiting = ConcurrentHashMap.newKeySet();
    private volatile EventList list = EventList.EMPTY;
    private volatile @Unsigned long clock = 1;
    private volatile Consumer<UserEvent> remoteExec =
            event -> LOG.atWarn().addKeyValue("event_name", event.name()).log("ignoring remote exec event, disabled.");

    /**
     * Creates an empty event store.
     *
     * @param nodeName this agent's node name
     * @param local supplies the services that filters are matched against
     * @param executor notifies waiters
     */
    public UserEvents(String nodeName, LocalState local, Timers timers, Executor executor) {
        this.nodeName = nodeName;
        this.local = local;
        this.timers = timers;
        this.executor = executor;
    }

    /**
     * The result of an event query.
     *
     * @param index the blocking query index; may be any 64-bit value
     * @param hidden whether events were filtered out because the caller may not see them
     */
    public record QueryResult(@Unsigned long index, List<UserEvent> events, boolean hidden) {}

    /**
     * Returns the events with the given name (all if empty), oldest first.
     *
     * @param visible selects the event names that the caller may see
     */
    public QueryResult find(String name, Predicate<String> visible) {
        EventList all = list;
        EventList filtered = all.withNames(visible);
        List<UserEvent> events = filtered.named(name);
        return new QueryResult(
                filtered.index(name), events, events.size() < all.named(name).size());
    }

    /** Like {@link #find}, but waits until the index differs from {@code clientIndex} or the time elapses. */
    public Reply<QueryResult> await(String name, Predicate<String> visible, @Unsigned long clientIndex, Duration time) {
        EventWait wait = new EventWait(this, name, visible, clientIndex);
        waiting.add(wait);
        return wait.begin(timers, time);
    }

    /** Passes remote exec events to a handler, which must not block. Without one, they are ignored. */
    public void onRemoteExec(Consumer<UserEvent> handler) {
        remoteExec = handler;
    }

    /** Returns the number of waiters. */
    int waiting() {
        return waiting.size();
    }

    void removeWaiter(EventWait wait) {
        waiting.remove(wait);
    }

    /** Returns this agent's Lamport clock, which is later than every event it has received. */
    public @Unsigned long clock() {
        return clock;
    }

    @Override
    public void deliver(@Unsigned long time, String name, byte[] payload) {
        if (Long.compareUnsigned(time, clock) >= 0) {
            clock = time + 1;
        }
        if (name.startsWith(EventNames.USER_EVENT)) {
            ingest(time, payload);
            return;
        }
        if (name.startsWith(EventNames.PREFIX) && !name.equals(EventNames.NEW_LEADER)) {
            LOG.atWarn().addKeyValue("event", name).log("Unhandled local event");
        }
    }

    private void ingest(@Unsigned long time, byte[] payload) {
        UserEvent event;
        try {
            event = UserEventEncoding.decode(payload).withLTime(time);
            if (!EventRules.matches(event, nodeName, local.snapshot().services().values())) {
                return;
            }
        } catch (MsgpackException | GoParseException malformed) {
            LOG.atError().addKeyValue("error", malformed.getMessage()).log("failed to process user event");
            return;
        }
        if (event.name().equals(REMOTE_EXECUTION)) {
            remoteExec.accept(event);
            return;
        }
        LOG.atDebug()
                .addKeyValue("event_name", event.name())
                .addKeyValue("event_id", event.id())
                .log("new event");
        add(event);
    }

    private void notifyWaiters() {
        notifyPending.set(false);
        waiting.forEach(EventWait::check);
    }

    private void add(UserEvent event) {
        synchronized (this) {
            list = list.with(event);
        }
        if (notifyPending.compareAndSet(false, true)) {
            executor.execute(this::notifyWaiters);
        }
    }
}
