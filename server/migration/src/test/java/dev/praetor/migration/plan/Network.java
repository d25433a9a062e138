package dev.praetor.migration.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Virtual time in milliseconds, and the links between named hosts. */
final class Network {

    private record Event(long time, long sequence, Runnable task) {}

    final Random random;
    private final Queue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::sequence));
    private final Map<Set<String>, Long> cutUntil = new HashMap<>();
    private long now;
    private long sequence;

    Network(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    long now() {
        return now;
    }

    void after(long delay, Runnable task) {
        events.add(new Event(now + delay, sequence++, task));
    }

    long latency() {
        return 1L + random.nextInt(random.nextInt(10) == 0 ? 150 : 15);
    }

    void send(String from, String to, Runnable delivery) {
        if (connects(from, to)) {
            after(latency(), delivery);
        }
    }

    boolean connects(String from, String to) {
        return cutUntil.getOrDefault(Set.of(from, to), 0L) <= now;
    }

    void cut(String from, String to, long duration) {
        if (!from.equals(to)) {
            cutUntil.put(Set.of(from, to), now + duration);
        }
    }

    /** Returns whether the condition became true in time. */
    boolean runUntil(long duration, BooleanSupplier condition) {
        long end = now + duration;
        while (!condition.getAsBoolean()) {
            if (events.element().time() > end) {
                now = end;
                return false;
            }
            Event event = events.remove();
            now = event.time();
            event.task().run();
        }
        return true;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
