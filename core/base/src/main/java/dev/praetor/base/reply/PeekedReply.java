package dev.praetor.base.reply;

import java.util.function.Consumer;

/** A reply whose outcome an observer sees before the consumer does. */
record PeekedReply<T>(Reply<T> source, Consumer<Outcome<T>> observer) implements Reply<T> {

    @Override
    public void whenDone(Consumer<Outcome<T>> consumer) {
        source.whenDone(outcome -> {
            observer.accept(outcome);
            consumer.accept(outcome);
        });
    }

    @Override
    public void cancel() {
        source.cancel();
    }
}
