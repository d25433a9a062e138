package dev.praetor.gossip.transport;

import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The pending actions of a simulation, ordered by time and then by insertion. Not thread-safe. */
final class EventQueue {

    /** A scheduled action. */
    static final class Event implements Comparable<Event> {
        final long dueNanos;
        private final long number;

        /** Null once the event has been taken or canceled. */
        private @Nullable Runnable action;

        private Event(long dueNanos, long number, Runnable action) {
            this.dueNanos = dueNanos;
            this.number = number;
            this.action = action;
        }

        @Override
        public int compareTo(Event other) {
            return dueNanos != other.dueNanos
                    ? Long.compare(dueNanos, other.dueNanos)
                    : Long.compare(number, other.number);
        }
    }

    private final Queue<Event> delayed = new PriorityQueue<>();

    /** The events without a delay. They are already in order, because time only advances. */
    private final Queue<Event> immediate = new ArrayDeque<>();

    private long nextNumber;
    private int cancellations;

    Event add(long nowNanos, long delayNanos, Runnable action) {
        Event event = new Event(nowNanos + delayNanos, nextNumber++, action);
        (delayNanos == 0 ? immediate : delayed).add(event);
        return event;
    }

    /** Most timeouts are canceled, so this removes them in bulk instead of leaving them until they are due. */
    void cancel(Event event) {
        if (event.action == null) {
            return;
        }
        event.action = null;
        if (++cancellations > delayed.size() / 2) {
            delayed.removeIf(pending -> pending.action == null);
            cancellations = 0;
        }
    }

    /** Returns the next event, or {@code null} if there is none. */
    @Nullable
    Event peek() {
        return next().peek();
    }

    /** Removes the next event and returns its action, or {@code null} if there is none. */
    @Nullable
    Runnable take() {
        Event event = next().poll();
        if (event == null) {
            return null;
        }
        Runnable action = event.action;
        event.action = null;
        return action;
    }

    /** Returns the queue that starts with the next event. */
    private Queue<Event> next() {
        Event first = head(immediate);
        Event other = head(delayed);
        return first != null && (other == null || first.compareTo(other) < 0) ? immediate : delayed;
    }

    private static @Nullable Event head(Queue<Event> queue) {
        Event event = queue.peek();
        while (event != null && event.action == null) {
            queue.remove();
            event = queue.peek();
        }
        return event;
    }
}
