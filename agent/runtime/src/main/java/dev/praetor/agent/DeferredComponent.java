package dev.praetor.agent;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A component that may still be starting when others need it. Callers wait until it is available. Thread-safe. */
final class DeferredComponent<T> {

    private volatile @Nullable T created;

    @GuardedBy("this")
    private List<PendingReply<T>> waiters = new ArrayList<>();

    /** Returns a reply that completes when the component is available. */
    Reply<T> get() {
        T present = created;
        return present != null ? Reply.of(present) : addWaiter();
    }

    private Reply<T> addWaiter() {
        PendingReply<T> reply = new PendingReply<>();
        synchronized (this) {
            if (created == null) {
                waiters.add(reply);
                return reply;
            }
        }
        return get();
    }

    /** Returns the component, or {@code null} if it is still starting. */
    @Nullable
    T ifCreated() {
        return created;
    }

    void ifCreated(Consumer<T> action) {
        T present = created;
        if (present != null) {
            action.accept(present);
        }
    }

    /** Returns the component, which must have started. */
    T created() {
        return Objects.requireNonNull(created, "component has not started yet");
    }

    /** Publishes the component and completes all waiters on this thread. Call only once. */
    void complete(T component) {
        List<PendingReply<T>> all;
        synchronized (this) {
            created = component;
            all = waiters;
            waiters = List.of();
        }
        all.forEach(reply -> reply.succeed(component));
    }
}
