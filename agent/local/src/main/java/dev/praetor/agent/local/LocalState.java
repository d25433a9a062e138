package dev.praetor.agent.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.task.Tasks;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The agent's services and checks. Updates are serialized by this object's lock, and reading the latest
 * {@link LocalSnapshot} takes no lock. Listeners run after each update, on the updating thread and outside the lock.
 * They must not block, and may see updates out of order.
 */
public final class LocalState {

    /** Notified of each new snapshot. */
    public interface Listener {

        void changed(LocalChange change);
    }

    /** A registered listener. */
    public interface Subscription {

        /** Unsubscribes. Thread-safe and idempotent; an in-flight notification may still arrive. */
        void close();
    }

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final Requesters requesters = new Requesters();
    private final HeapPool memory = HeapPool.of(HeapShare.LOCAL_STATE);
    private volatile LocalSnapshot snapshot = LocalSnapshot.EMPTY;

    @GuardedBy("this")
    private final UnsavedRegistrations unsaved = new UnsavedRegistrations();

    /** Returns the state that the catalog may see, which omits {@link UnsavedRegistrations}. */
    public synchronized LocalSnapshot saved() {
        return unsaved.without(snapshot);
    }

    public LocalSnapshot snapshot() {
        return snapshot;
    }

    public Requesters requesters() {
        return requesters;
    }

    public Subscription listen(Listener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Applies an update atomically. Returns false if the function returned the same snapshot. */
    public boolean update(UnaryOperator<LocalSnapshot> change) {
        return edit((current, _) -> change.apply(current));
    }

    /** Like {@link #update}, for an update of definitions, which must keep the unsaved registrations consistent. */
    @SuppressWarnings("ReferenceEquality") // the same instance means that nothing changed
    boolean edit(BiFunction<LocalSnapshot, UnsavedRegistrations, LocalSnapshot> change) {
        LocalChange applied;
        synchronized (this) {
            LocalSnapshot next = change.apply(snapshot, unsaved);
            if (next == snapshot) {
                return false;
            }
            applied = next.change();
            requesters.changed(applied);
            snapshot = next.published();
            memory.set(snapshot.heapBytes());
        }
        announce(applied);
        return true;
    }

    /** Makes the listeners look at some entries again, because something that they depend on has changed. */
    public void announce(LocalChange change) {
        listeners.forEach(listener -> Tasks.run("local_state_listener", () -> listener.changed(change)));
    }
}
