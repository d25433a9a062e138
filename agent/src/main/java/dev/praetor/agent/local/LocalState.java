package dev.praetor.agent.local;

import dev.praetor.base.task.Tasks;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/**
 * The services and checks of this agent. Changes are made one at a time under this object's lock; anybody reads the newest {@link LocalSnapshot} without
 * one. Listeners are called after each change, on the thread that made it and without the lock: they must not block, and may hear of a later change first.
 */
public final class LocalState {

    /** Is told that there is a new snapshot. */
    public interface Listener {

        void changed(LocalChange change);
    }

    /** A registered listener. */
    public interface Subscription {

        /** Ends it. Idempotent, any thread; a call that is under way may still come. */
        void close();
    }

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile LocalSnapshot snapshot = LocalSnapshot.EMPTY;

    public LocalSnapshot snapshot() {
        return snapshot;
    }

    public Subscription listen(Listener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Replaces the snapshot by one made from it; false when the change gave the same one. */
    @SuppressWarnings("ReferenceEquality") // the same object means that the change changed nothing
    public boolean update(UnaryOperator<LocalSnapshot> change) {
        LocalChange made;
        synchronized (this) {
            LocalSnapshot next = change.apply(snapshot);
            if (next == snapshot) {
                return false;
            }
            snapshot = next.published();
            made = next.change();
        }
        listeners.forEach(listener -> Tasks.run("local_state_listener", () -> listener.changed(made)));
        return true;
    }
}
