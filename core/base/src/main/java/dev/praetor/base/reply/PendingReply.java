package dev.praetor.base.reply;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A reply that is completed later, from any thread. The first outcome wins. The lock is never held during callbacks.
 */
public final class PendingReply<T> implements Reply<T> {

    private final Runnable onCancel;

    @GuardedBy("this")
    private @Nullable Outcome<T> outcome;

    @GuardedBy("this")
    private @Nullable Consumer<Outcome<T>> consumer;

    @GuardedBy("this")
    private boolean cancelled;

    /** Creates a reply with no cancellation callback. */
    public PendingReply() {
        this(() -> {});
    }

    /** A reply that calls {@code onCancel} once when it is cancelled before its outcome is known. */
    public PendingReply(Runnable onCancel) {
        this.onCancel = onCancel;
    }

    public void succeed(T value) {
        complete(new Outcome.Success<>(value));
    }

    public void fail(Throwable cause) {
        complete(new Outcome.Failure<>(cause));
    }

    /** Completes the reply unless it is completed or cancelled already. */
    public void complete(Outcome<T> result) {
        Consumer<Outcome<T>> waiting;
        synchronized (this) {
            if (outcome != null || cancelled) {
                return;
            }
            outcome = result;
            waiting = consumer;
            consumer = null;
        }
        if (waiting != null) {
            waiting.accept(result);
        }
    }

    /** Returns whether the outcome is known. */
    public synchronized boolean isCompleted() {
        return outcome != null;
    }

    @Override
    public void whenDone(Consumer<Outcome<T>> next) {
        Outcome<T> completed;
        synchronized (this) {
            if (cancelled) {
                return;
            }
            completed = outcome;
            if (completed == null) {
                if (consumer != null) {
                    throw new IllegalStateException("a reply can have only one consumer");
                }
                consumer = next;
            }
        }
        if (completed != null) {
            next.accept(completed);
        }
    }

    @Override
    public void cancel() {
        synchronized (this) {
            if (cancelled || outcome != null) {
                return;
            }
            cancelled = true;
            consumer = null;
        }
        onCancel.run();
    }
}
