package dev.praetor.agent.start;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.praetor.agent.config.NodeConfig;
import dev.praetor.base.memory.Garbage;
import dev.praetor.base.memory.HeapShare;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps garbage from growing the heap to its limit, and warns when live data approaches it. The JVM prefers growing the
 * heap to collecting the old generation, so this class starts collections according to {@link HeapRule}. Runs on its
 * own thread from {@link #start} to {@link #close}; a virtual thread would block its carrier during a collection.
 */
public final class HeapGuard implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final String RAISE_LIMIT = "raise the limit, for example with PRAETOR_JAVA_OPTIONS=-Xmx2g";
    private static final String REMEDY = "the agent exits when the heap is full; " + RAISE_LIMIT;

    private final Thread thread;

    private HeapGuard(Thread thread) {
        this.thread = thread;
    }

    /**
     * Starts monitoring.
     *
     * @param halt terminates the process immediately, with the given reason
     */
    public static HeapGuard start(NodeConfig node, Consumer<String> halt) {
        return new HeapGuard(Thread.ofPlatform().daemon().name("heap").start(() -> monitor(node, halt)));
    }

    private static void monitor(NodeConfig node, Consumer<String> halt) {
        // On a Raft server, a full collection could cause an election.
        boolean mayPause = !node.server() || node.devMode();
        HeapRule rule = new HeapRule();
        long initialSize = Runtime.getRuntime().totalMemory();
        HeapWatch watch = new HeapWatch(millis());
        while (true) {
            try {
                Thread.sleep(PERIOD);
            } catch (InterruptedException closed) {
                return;
            }
            boolean due = rule.isDue(used()) && (mayPause || collectsConcurrently());
            // Most of a server's heap is its state, which is costly to mark and outlasts any burst.
            boolean mayShrink =
                    !node.server() && rule.mayShrink(Runtime.getRuntime().totalMemory() - initialSize);
            if (mayShrink && collectsConcurrently()) {
                Garbage.collect();
                rule.collected(used());
            } else if (due) {
                // The requests that made it due also drive the rest of G1's cycle.
                System.gc();
                rule.collected(used());
            }
            evaluate(watch, halt);
        }
    }

    private static boolean collectsConcurrently() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        Predicate<String> enabled =
                option -> Boolean.parseBoolean(jvm.getVMOption(option).getValue());
        return enabled.test("UseZGC") || enabled.test("UseG1GC") && enabled.test("ExplicitGCInvokesConcurrent");
    }

    private static void evaluate(HeapWatch watch, Consumer<String> halt) {
        long limit = HeapShare.heap();
        // The memory and GC beans cost several megabytes, so load them only when the heap is filling up.
        boolean belowHalf = used() < limit / 2;
        long liveBytes = belowHalf ? 0 : liveBytes();
        switch (watch.check(liveBytes, limit, belowHalf ? 0 : gcMillis(), millis())) {
            case FINE -> {
                // Nothing to report.
            }
            case WARN ->
                LOG.atWarn()
                        .addKeyValue("data_mb", liveBytes >> 20)
                        .addKeyValue("limit_mb", limit >> 20)
                        .addKeyValue("remedy", REMEDY)
                        .log("heap usage is above 75%");
            case END ->
                halt.accept("the heap is full, with " + (liveBytes >> 20) + " of " + (limit >> 20) + " MiB in use; "
                        + RAISE_LIMIT);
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
