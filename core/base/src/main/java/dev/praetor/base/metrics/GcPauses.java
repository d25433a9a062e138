package dev.praetor.base.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.management.GarbageCollectionNotificationInfo;
import dev.praetor.base.time.Clock;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import javax.management.ListenerNotFoundException;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/**
 * Observes the stop-the-world pauses of the garbage collector, with a resolution of a millisecond. The JVM's management
 * beans cost several megabytes, so use this class only if the results are needed. Thread-safe.
 */
public final class GcPauses implements AutoCloseable {

    /** How long a pause counts as recent. */
    public static final Duration WINDOW = Duration.ofMinutes(10);

    private record Pause(long millis, long endNanos) {}

    private final Clock clock;
    private final NotificationListener listener;

    /** The pauses that are longer than all later ones, oldest first. */
    @GuardedBy("this")
    private final Deque<Pause> longest = new ArrayDeque<>();

    private GcPauses(Clock clock, LongConsumer observer) {
        this.clock = clock;
        listener = (notification, _) -> {
            long millis = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData())
                    .getGcInfo()
                    .getDuration();
            record(millis);
            observer.accept(millis);
        };
    }

    /**
     * Starts observing.
     *
     * @param observer receives the milliseconds of each pause on a JVM thread; must not block
     */
    public static GcPauses observe(Clock clock, LongConsumer observer) {
        GcPauses pauses = new GcPauses(clock, observer);
        emitters().forEach(emitter -> emitter.addNotificationListener(pauses.listener, null, null));
        return pauses;
    }

    /** Returns the number of pauses since the JVM started. */
    public static long count() {
        return collectors()
                .mapToLong(each -> Math.max(0, each.getCollectionCount()))
                .sum();
    }

    /** Returns the total pause time since the JVM started. */
    public static long totalMillis() {
        return collectors()
                .mapToLong(each -> Math.max(0, each.getCollectionTime()))
                .sum();
    }

    /**
     * ZGC and Shenandoah report their concurrent work in beans named "Cycles". Despite its name, "G1 Concurrent GC"
     * reports pauses: those for remark and cleanup.
     */
    private static Stream<GarbageCollectorMXBean> collectors() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(each -> !each.getName().endsWith("Cycles"));
    }

    private static List<NotificationEmitter> emitters() {
        return collectors()
                .filter(NotificationEmitter.class::isInstance)
                .map(NotificationEmitter.class::cast)
                .toList();
    }

    synchronized void record(long millis) {
        while (!longest.isEmpty() && longest.getLast().millis() <= millis) {
            longest.removeLast();
        }
        longest.add(new Pause(millis, clock.nanoTime()));
    }

    /** Returns the longest pause observed within {@link #WINDOW}, or 0 if there was none. */
    public synchronized long longestRecentMillis() {
        long now = clock.nanoTime();
        longest.removeIf(pause -> now - pause.endNanos() > WINDOW.toNanos());
        return longest.isEmpty() ? 0 : longest.getFirst().millis();
    }

    @Override
    public void close() {
        for (NotificationEmitter emitter : emitters()) {
            try {
                emitter.removeNotificationListener(listener);
            } catch (ListenerNotFoundException alreadyClosed) {
                return;
            }
        }
    }
}
