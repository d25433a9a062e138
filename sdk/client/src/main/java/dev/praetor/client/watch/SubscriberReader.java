package dev.praetor.client.watch;

import dev.praetor.client.PraetorException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Adapts a {@link Flow.Subscriber}, delivering no more values than it requested. */
final class SubscriberReader<T> extends WatchReader<T> implements Flow.Subscription {

    private final Flow.Subscriber<? super T> subscriber;
    private final Consumer<WatchReader<T>> onCancel;

    /**
     * @param onCancel called when the subscriber cancels
     */
    SubscriberReader(Executor executor, Flow.Subscriber<? super T> subscriber, Consumer<WatchReader<T>> onCancel) {
        super(executor, 0);
        this.subscriber = subscriber;
        this.onCancel = onCancel;
    }

    @Override
    void consume(Numbered<T> value) {
        subscriber.onNext(value.value());
    }

    @Override
    void finish(@Nullable PraetorException reason) {
        if (reason == null) {
            subscriber.onComplete();
        } else {
            subscriber.onError(reason);
        }
    }

    @Override
    public void request(long count) {
        if (count > 0) {
            addDemand(count);
            return;
        }
        cancel();
        subscriber.onError(new IllegalArgumentException("request(" + count + "): the count must be positive"));
    }

    @Override
    public void cancel() {
        onCancel.accept(this);
        mute();
    }
}
