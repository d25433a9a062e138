package dev.praetor.model.doctor;

import java.util.Comparator;
import java.util.List;

/**
 * The space on the file system of a node's data directory, in bytes.
 *
 * @param total 0 if the node has no data directory or the size is unknown
 */
public record DiskUsage(String node, long free, long total) {
    private static final int MIN_FREE_PERCENT = 5;

    /** Fails if any of these nodes is short of space. */
    public static Observation check(List<DiskUsage> disks) {
        List<DiskUsage> known = disks.stream()
                .filter(disk -> disk.total() > 0)
                .sorted(Comparator.comparingDouble(DiskUsage::freePercent))
                .toList();
        if (known.isEmpty()) {
            return Observation.ok("disk", "No data directory is in use");
        }
        List<String> full = known.stream()
                .filter(disk -> disk.freePercent() < MIN_FREE_PERCENT)
                .map(DiskUsage::describe)
                .toList();
        return full.isEmpty()
                ? Observation.ok(
                        "disk",
                        "The fullest disk has enough space: " + known.getFirst().describe())
                : Problem.DISK_FULL.observed(
                        "Less than " + MIN_FREE_PERCENT + "% of the disk is free: " + String.join(", ", full));
    }

    private double freePercent() {
        return 100.0 * free / total;
    }

    private String describe() {
        return node + " has " + (free >> 20) + " MiB (" + (int) freePercent() + "%) free";
    }
}
