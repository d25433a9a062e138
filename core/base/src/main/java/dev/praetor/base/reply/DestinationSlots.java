package dev.praetor.base.reply;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Bounds the calls that wait for a response, so that a silent destination cannot crowd out the others.
 *
 * <p>A destination gets more slots only while it holds fewer than are free. One silent destination therefore stops at
 * half of the slots, and two settle at a third each. A fixed limit per destination would have to know their number.
 *
 * <p>Thread-safe. A call whose reply is ready writes no shared state. In return, each thread may exceed the limit by one
 * call.
 */
public final class DestinationSlots {

    private final ConcurrentMap<Object, Long> held = new ConcurrentHashMap<>();
    private final AtomicLong free;

    public DestinationSlots(long capacity) {
        free = new AtomicLong(capacity);
    }

    /**
     * Starts a call, which holds its slots until it completes or is canceled.
     *
     * @param slots the call's weight, such as 1 or its size in bytes
     * @param rejection the failure if the destination has used up its share
     */
    public <T> Reply<T> run(Object destination, long slots, Supplier<Reply<T>> call, Supplier<Exception> rejection) {
        if (held.getOrDefault(destination, 0L) + slots > free.get()) {
            return Reply.failed(rejection.get());
        }
        Reply<T> running = call.get();
        PendingReply<T> result = new PendingReply<>(running::cancel);
        running.whenDone(result::complete);
        if (result.isCompleted()) {
            return result;
        }
        add(destination, slots);
        return result.whenEnded(() -> add(destination, -slots));
    }

    private void add(Object destination, long slots) {
        free.addAndGet(-slots);
        held.merge(destination, slots, (before, added) -> before + added == 0 ? null : before + added);
    }
}
