package dev.praetor.bench.subject;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** A new cgroup (v1 or v2) with a CPU quota. Close it after its processes have exited. */
record CpuLimit(Path directory) implements Closeable {

    /** A tenth of the kernel's default period, which is the limit in Consul's Helm chart. */
    private static final String QUOTA_MICROS = "10000";

    /** Creates a child of a writable cgroup that has the CPU controller. */
    static CpuLimit tenthOfCore(Path parent) throws IOException {
        CpuLimit limit = new CpuLimit(Files.createTempDirectory(parent, "praetor-bench"));
        Path version2 = limit.directory.resolve("cpu.max");
        try {
            Files.writeString(
                    Files.exists(version2) ? version2 : limit.directory.resolve("cpu.cfs_quota_us"),
                    QUOTA_MICROS,
                    StandardOpenOption.WRITE);
            return limit;
        } catch (IOException failure) {
            limit.close();
            throw new IOException(
                    "cannot set a CPU quota under " + parent + "; it must be a cgroup with the cpu controller",
                    failure);
        }
    }

    /** Returns the prefix that runs a command in this cgroup, with the same process ID. */
    List<String> commandPrefix() {
        return List.of("sh", "-c", "echo $$ >\"$0/cgroup.procs\" && exec \"$@\"", directory.toString());
    }

    @Override
    public void close() throws IOException {
        Files.delete(directory);
    }
}
