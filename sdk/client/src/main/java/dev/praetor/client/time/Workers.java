package dev.praetor.client.time;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Threads for blocking tasks: virtual threads if the JVM supports them, otherwise a cached pool of daemon threads. */
public final class Workers {

    private Workers() {}

    /** Returns an unbounded executor. */
    public static ExecutorService start() {
        try {
            return (ExecutorService)
                    Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
        } catch (ReflectiveOperationException olderJava) {
            return Executors.newCachedThreadPool(new DaemonThreadFactory("praetor-client-worker"));
        }
    }
}
