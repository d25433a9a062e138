package dev.praetor.agent.start;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when live data approaches the heap limit, and exits when the heap is exhausted. On client and development
 * agents it also triggers collections according to {@link HeapRule}, because the serial collector would let garbage
 * grow to the limit. Runs on its own virtual thread from {@link #start} to {@link #close}.
 */
public final class HeapGuard implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("agent");

    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final String REMEDY =
            "the agent exits when the heap is full; raise the limit, for example with PRAETOR_JAVA_OPTIONS=-Xmx2g";

    private final Thread thread;

    private HeapGuard(Thread thread) {
        this.thread = thread;
    }

    /**
     * Starts monitoring.
     *
     * @param collects whether to trigger collections; their pauses would cause elections on a Raft server
     * @param halt terminates the process immediately, after the reason was logged
     */
    public static HeapGuard start(boolean collects, Runnable halt) {
        return new HeapGuard(Thread.ofVirtual().name("heap").start(() -> monitor(collects, halt)));
    }

    private static void monitor(boolean collects, Runnable halt) {
        HeapRule rule = new HeapRule();
        HeapWatch watch = new HeapWatch(millis());
        while (true) {
            try {
                Thread.sleep(PERIOD);
            } catch (InterruptedException closed) {
                return;
            }
            if (collects && rule.isDue(used())) {
                System.gc();
                rule.collected(used());
            }
            evaluate(watch, halt);
        }
    }

    private static void evaluate(HeapWatch watch, Runnable halt) {
        long limit = Runtime.getRuntime().maxMemory();
        // The memory and GC beans cost several megabytes, so load them only when the heap is filling up.
        boolean belowHalf = used() < limit / 2;
        long liveBytes = belowHalf ? 0 : liveBytes();
        switch (watch.check(liveBytes, limit, belowHalf ? 0 : gcMillis(), millis())) {
            case FINE -> {
                // Nothing to report.
            }
            case WARN ->
                log.atWarn()
                        .addKeyValue("data_mb", liveBytes >> 20)
                        .addKeyValue("limit_mb", limit >> 20)
                        .addKeyValue("remedy", REMEDY)
                        .log("heap usage is above 75%");
            case END -> {
                log.atError()
                        .addKeyValue("data_mb", liveBytes >> 20)
                        .addKeyValue("limit_mb", limit >> 20)
                        .addKeyValue("remedy", REMEDY)
                        .log("the heap is full; exiting");
                halt.run();
            }
        }
    }

    private static long millis() {
        return System.nanoTime() / 1_000_000;
    }

    private static long used() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /** Returns the heap usage after the last collections. */
    private static long liveBytes() {
        long sum = 0;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage usage = pool.getType() == MemoryType.HEAP ? pool.getCollectionUsage() : null;
            sum += usage == null ? 0 : usage.getUsed();
        }
        return sum;
    }

    private static long gcMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
