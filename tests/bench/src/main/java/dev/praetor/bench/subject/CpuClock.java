package dev.praetor.bench.subject;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Reads the CPU time of processes to the nanosecond, without a JVM's compiler threads. The counters in {@code /proc} would
 * not do: those of a process have a resolution of 10 ms, and those of a thread vanish when it exits. Not thread-safe.
 */
public final class CpuClock {

    @SuppressWarnings("restricted")
    private static final MethodHandle CLOCK_GETTIME = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("clock_gettime"),
                    FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS));

    private final Map<Path, Boolean> isCompiler = new HashMap<>();
    private final Map<Path, Long> compilerNanos = new HashMap<>();

    /**
     * Returns the CPU time of running processes and of all exited children of this process, in nanoseconds. A child that
     * exits moves from the first sum to the second, so the difference between two readings stays valid.
     */
    public long nanos(List<Long> pids) throws IOException {
        long total = TimeUnit.MICROSECONDS.toNanos(ProcessMetrics.self().childCpuMicros());
        for (long pid : pids) {
            readCompilers(pid);
            total += processNanos(pid);
        }
        return total
                - compilerNanos.values().stream().mapToLong(Long::longValue).sum();
    }

    private void readCompilers(long pid) throws IOException {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path thread : threads) {
                try {
                    if (!isCompiler.containsKey(thread)) {
                        isCompiler.put(
                                thread, Files.readString(thread.resolve("comm")).contains("CompilerThre"));
                    }
                    if (isCompiler.getOrDefault(thread, false)) {
                        String counters = Files.readString(thread.resolve("schedstat"));
                        compilerNanos.put(thread, Long.parseLong(counters.substring(0, counters.indexOf(' '))));
                    }
                } catch (IOException exited) {
                    // The thread has exited since it was listed.
                }
            }
        }
    }

    private static long processNanos(long pid) throws IOException {
        // The ID that clock_getcpuclockid(3) returns on Linux.
        int clock = ~(int) pid << 3 | 2;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment time = arena.allocate(ValueLayout.JAVA_LONG, 2);
            if ((int) CLOCK_GETTIME.invokeExact(clock, time) == 0) {
                return TimeUnit.SECONDS.toNanos(time.getAtIndex(ValueLayout.JAVA_LONG, 0))
                        + time.getAtIndex(ValueLayout.JAVA_LONG, 1);
            }
        } catch (Throwable failure) {
            throw new IOException(failure);
        }
        throw new IOException("process " + pid + " has exited");
    }
}
