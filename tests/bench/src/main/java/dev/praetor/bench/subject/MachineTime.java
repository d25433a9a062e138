package dev.praetor.bench.subject;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The time of all of the machine's cores since it booted, in the ticks of Linux's {@code /proc/stat}.
 *
 * @param idle the part in which a core had nothing to run, including waits for the disk
 */
public record MachineTime(long idle, long total) {

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;

    /** The later columns are the time of virtual machines, which the first two already include. */
    private static final int COLUMNS = 8;

    public static MachineTime now() throws IOException {
        return parse(Files.readAllLines(Path.of("/proc/stat")).getFirst());
    }

    static MachineTime parse(String line) {
        long[] ticks = Arrays.stream(line.split(" +", -1))
                .skip(1)
                .limit(COLUMNS)
                .mapToLong(Long::parseLong)
                .toArray();
        return new MachineTime(
                ticks[IDLE] + ticks[IO_WAIT], Arrays.stream(ticks).sum());
    }

    public double idlePercentSince(MachineTime earlier) {
        return 100.0 * (idle - earlier.idle) / (total - earlier.total);
    }
}
