package dev.praetor.migration.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * Replaces the clock and the network. The state machine queues its timers and calls here instead of sleeping or
 * sending. Its owner takes the calls and advances the time, through {@link Migration}. Timers that are due together run
 * in the order of their creation, so a simulation is repeatable.
 */
final class Scheduler {

    private record Timer(long due, long sequence, BooleanSupplier needed, Runnable task) {}

    private final Queue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::due).thenComparingLong(Timer::sequence));
    private final List<Call<?>> outbox = new ArrayList<>();
    private long now;
    private long sequence;
    private int epoch;

    Scheduler(long now) {
        this.now = now;
    }

    long now() {
        return now;
    }

    /** Returns a condition that holds until the next call of {@link #abandon}. */
    BooleanSupplier untilAbandoned() {
        int current = epoch;
        return () -> epoch == current;
    }

    void abandon() {
        epoch++;
    }

    void schedule(long delay, BooleanSupplier needed, Runnable task) {
        timers.add(new Timer(now + delay, sequence++, needed, task));
    }

    void send(Call<?> call) {
        outbox.add(call);
    }

    void advance(long time) {
        now = time;
        while (nextTimer() <= now) {
            timers.remove().task().run();
        }
    }

    long nextTimer() {
        // An obsolete timeout would keep its call, and with that an exported state, in memory.
        timers.removeIf(timer -> !timer.needed().getAsBoolean());
        return timers.isEmpty() ? Long.MAX_VALUE : timers.element().due();
    }

    List<Call<?>> takeCalls() {
        List<Call<?>> calls = outbox.stream().filter(Call::isAwaited).toList();
        outbox.clear();
        return calls;
    }
}
