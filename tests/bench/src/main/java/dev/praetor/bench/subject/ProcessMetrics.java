package dev.praetor.bench.subject;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads CPU time (user plus kernel) and resident memory from Linux's {@code /proc}.
 *
 * @param pids the processes to sum over
 */
public record ProcessMetrics(List<Long> pids) {

    /** The tick rate of {@code /proc/PID/stat}. USER_HZ is 100 on every Linux that Java runs on. */
    private static final long TICKS_PER_SECOND = 100;

    private static final int UTIME = 11;
    private static final int CUTIME = 13;

    /** Returns the metrics of the load generator. */
    public static ProcessMetrics self() {
        return new ProcessMetrics(List.of(ProcessHandle.current().pid()));
    }

    /** Returns the total CPU time of all threads in microseconds, with a resolution of 10 ms. */
    public long cpuMicros() throws IOException {
        return statMicros(UTIME);
    }

    /** Returns the CPU time of the child processes that have exited, in microseconds. */
    public long childCpuMicros() throws IOException {
        return statMicros(CUTIME);
    }

    /** Sums a user time field and the kernel time field that follows it. */
    private long statMicros(int field) throws IOException {
        long ticks = 0;
        for (long pid : pids) {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            ticks += Long.parseLong(fields[field]) + Long.parseLong(fields[field + 1]);
        }
        return ticks * (1_000_000 / TICKS_PER_SECOND);
    }

    /** Resident memory in bytes. */
    public long residentBytes() throws IOException {
        return statusBytes("VmRSS");
    }

    /** Returns the resident memory that is not a mapped file, which the kernel cannot reclaim, in bytes. */
    public long anonymousBytes() throws IOException {
        return statusBytes("RssAnon");
    }

    private long statusBytes(String field) throws IOException {
        long sum = 0;
        for (long pid : pids) {
            sum += statusBytes(pid, field);
        }
        return sum;
    }

    private static long statusBytes(long pid, String field) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc", Long.toString(pid), "status"))) {
            if (line.startsWith(field + ":")) {
                return Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024;
            }
        }
        throw new IOException("no " + field + " in the status of process " + pid);
    }
}
