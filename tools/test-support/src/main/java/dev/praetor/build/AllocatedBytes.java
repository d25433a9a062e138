package dev.praetor.build;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures work by the heap that the calling thread allocates, which does not depend on the machine's speed. */
public final class AllocatedBytes {

    private static final int ROUNDS = 5;

    private AllocatedBytes() {}

    /** Returns the least that an action allocates in several runs, which leaves out one-time costs such as class loading. */
    public static long by(Runnable action) {
        return by(() -> {}, action);
    }

    /** Like {@link #by(Runnable)}, with a preparation before each run that is not counted. */
    public static long by(Runnable preparation, Runnable action) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            preparation.run();
            long before = threads.getCurrentThreadAllocatedBytes();
            action.run();
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }
}
