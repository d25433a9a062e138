package dev.praetor.base.metrics;

import dev.praetor.base.go.GoFloat;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Process metrics under the names that Prometheus clients use. {@code go_} families report their JVM counterpart, or
 * are omitted if there is none. Stateless.
 */
final class ProcessMetricsCollector {

    private static final double NANOS = 1e9;

    private ProcessMetricsCollector() {}

    /** Receives a metric family and its lines. */
    interface Consumer {
        void accept(String type, String name, String help, String lines);
    }

    static void collect(Consumer out) {
        memory(out);
        collections(out);
        int threads = ManagementFactory.getThreadMXBean().getThreadCount();
        addMetric(out, "gauge", "go_goroutines", "Number of platform threads.", threads);
        addMetric(out, "gauge", "go_threads", "Number of platform threads.", threads);
        String version = Runtime.version().toString();
        out.accept("gauge", "go_info", "Version of the Java runtime.", "go_info{version=\"java" + version + "\"} 1\n");
        process(out);
    }

    private static void memory(Consumer out) {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        MemoryUsage other = ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage();
        addMetric(out, "gauge", "go_memstats_alloc_bytes", "Used heap, in bytes.", heap.getUsed());
        addMetric(out, "gauge", "go_memstats_heap_alloc_bytes", "Used heap, in bytes.", heap.getUsed());
        addMetric(out, "gauge", "go_memstats_heap_inuse_bytes", "Used heap, in bytes.", heap.getUsed());
        addMetric(
                out,
                "gauge",
                "go_memstats_heap_idle_bytes",
                "Free heap, in bytes.",
                heap.getCommitted() - heap.getUsed());
        addMetric(out, "gauge", "go_memstats_heap_sys_bytes", "Committed heap, in bytes.", heap.getCommitted());
        addMetric(out, "gauge", "go_memstats_next_gc_bytes", "Maximum heap size, in bytes.", heap.getMax());
        addMetric(
                out,
                "gauge",
                "go_memstats_sys_bytes",
                "Memory for the heap, classes and compiled code, in bytes.",
                heap.getCommitted() + other.getCommitted());
    }

    private static void collections(Consumer out) {
        long count = GcPauses.count();
        long millis = GcPauses.totalMillis();
        out.accept(
                "summary",
                "go_gc_duration_seconds",
                "Garbage collection pause time, in seconds.",
                "go_gc_duration_seconds_sum " + GoFloat.general(millis / 1e3) + "\ngo_gc_duration_seconds_count "
                        + count + "\n");
    }

    private static void process(Consumer out) {
        addMetric(
                out,
                "gauge",
                "process_start_time_seconds",
                "Process start time, in seconds since the Unix epoch.",
                ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
        if (ManagementFactory.getOperatingSystemMXBean()
                instanceof com.sun.management.UnixOperatingSystemMXBean system) {
            addMetric(
                    out,
                    "counter",
                    "process_cpu_seconds_total",
                    "Total CPU time, in seconds.",
                    system.getProcessCpuTime() / NANOS);
            addMetric(
                    out,
                    "gauge",
                    "process_max_fds",
                    "Maximum number of open file descriptors.",
                    system.getMaxFileDescriptorCount());
            try {
                addMetric(
                        out,
                        "gauge",
                        "process_open_fds",
                        "Number of open file descriptors.",
                        system.getOpenFileDescriptorCount());
            } catch (InternalError noProc) {
                // On Linux, the JDK counts them in /proc.
            }
        }
        try {
            // Pages: size, resident, …
            String[] pages = Files.readString(Path.of("/proc/self/statm")).split(" ", -1);
            long page = 4096;
            addMetric(
                    out,
                    "gauge",
                    "process_resident_memory_bytes",
                    "Resident memory size, in bytes.",
                    Long.parseLong(pages[1]) * page);
            addMetric(
                    out,
                    "gauge",
                    "process_virtual_memory_bytes",
                    "Virtual memory size, in bytes.",
                    Long.parseLong(pages[0]) * page);
        } catch (IOException | NumberFormatException notLinux) {
            // Available only on Linux.
        }
    }

    private static void addMetric(Consumer out, String type, String name, String help, Number value) {
        out.accept(type, name, help, name + " " + GoFloat.general(value.doubleValue()) + "\n");
    }
}
