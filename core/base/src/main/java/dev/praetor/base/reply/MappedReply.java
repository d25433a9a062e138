package dev.praetor.base.reply;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A reply that continues from another reply's outcome. Thread-safe. The lock is never held during callbacks. */
final class MappedReply<T, R> implements Reply<R> {

    private final Reply<T> source;
    private final Function<Outcome<T>, Reply<R>> function;

    @GuardedBy("this")
    private @Nullable Reply<R> next;

    @GuardedBy("this")
    private boolean cancelled;

    MappedReply(Reply<T> source, Function<Outcome<T>, Reply<R>> function) {
        this.source = source;
        this.function = function;
    }

    @Override
    public void whenDone(Consumer<Outcome<R>> consumer) {
        source.whenDone(outcome -> continueWith(outcome, consumer));
    }

    private void continueWith(Outcome<T> outcome, Consumer<Outcome<R>> consumer) {
        Reply<R> reply;
        try {
            reply = function.apply(outcome);
        } catch (RuntimeException cause) {
            reply = Reply.failed(cause);
        }
        boolean abandoned;
        synchronized (this) {
            next = reply;
            abandoned = cancelled;
        }
        if (abandoned) {
            reply.cancel();
            return;
        }
        reply.whenDone(consumer);
    }

    @Override
    public void cancel() {
        Reply<R> current;
        synchronized (this) {
            cancelled = true;
            current = next;
        }
        if (current == null) {
            source.cancel();
        } else {
            current.cancel();
        }
    }
}
