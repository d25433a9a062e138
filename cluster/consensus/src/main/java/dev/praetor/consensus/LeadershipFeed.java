package dev.praetor.consensus;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.task.Tasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies listeners of leadership changes. Each listener receives the current leadership when it registers and then
 * every change, one at a time and in order, on the given executor. The latest value can be read from any thread and may
 * be ahead of the notifications.
 */
public final class LeadershipFeed {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private final SerialLoop loop;
    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    /** Confined to the loop. */
    private final List<Consumer<Leadership>> listeners = new ArrayList<>();
    /** The last value delivered to listeners. Confined to the loop. */
    private Leadership notified = new Leadership(0, "", false);

    private volatile Leadership latest = notified;

    /** The last value that Raft published. */
    @GuardedBy("this")
    private Leadership own = notified;

    private volatile boolean overridden;

    public LeadershipFeed(Executor executor) {
        loop = new SerialLoop(executor, this::deliver);
    }

    public Leadership latest() {
        return latest;
    }

    /** Publishes a change, ignoring duplicates. Calls must be made in order and not concurrently. */
    public synchronized void publish(Leadership leadership) {
        own = leadership;
        if (!overridden) {
            announce(leadership);
        }
    }

    /** Reports another member as the leader, whatever Raft publishes, until called with null. Thread-safe. */
    public synchronized void override(@Nullable Leadership leader) {
        if (leader != null && own.leading() && own.term() < leader.term()) {
            own = new Leadership(own.term(), "", false);
        }
        boolean wasOverridden = overridden;
        overridden = leader != null && !own.leading();
        if (overridden != wasOverridden) {
            // Listeners must learn of this even if the leader stays the same.
            announce(new Leadership(latest.term(), "", false));
        }
        announce(leader != null && overridden ? leader : own);
    }

    public boolean isOverridden() {
        return overridden;
    }

    @GuardedBy("this")
    private void announce(Leadership leadership) {
        if (leadership.equals(latest)) {
            return;
        }
        if (leadership.leading() != latest.leading()) {
            LOG.atInfo()
                    .addKeyValue("term", leadership.term())
                    .log(leadership.leading() ? "entering leader state" : "entering follower state");
        }
        latest = leadership;
        events.add(() -> notifyListeners(leadership));
        loop.wake();
    }

    /** Registers a listener for the lifetime of this feed. Thread-safe. */
    public void listen(Consumer<Leadership> listener) {
        events.add(() -> {
            listeners.add(listener);
            deliver(listener, notified);
        });
        loop.wake();
    }

    private void deliver() {
        for (Runnable event = events.poll(); event != null; event = events.poll()) {
            event.run();
        }
    }

    private void notifyListeners(Leadership leadership) {
        notified = leadership;
        for (Consumer<Leadership> listener : listeners) {
            deliver(listener, leadership);
        }
    }

    private static void deliver(Consumer<Leadership> listener, Leadership leadership) {
        Tasks.run("leadership_listener", () -> listener.accept(leadership));
    }
}
