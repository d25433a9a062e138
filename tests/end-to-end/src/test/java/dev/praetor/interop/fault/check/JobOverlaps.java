package dev.praetor.interop.fault.check;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds jobs that ran at the same time under one lock. A running job keeps appending its name to a shared log, so no clock
 * is needed: jobs overlapped if a name returns after another one.
 */
public final class JobOverlaps {

    private JobOverlaps() {}

    /** Describes each overlap once. */
    public static List<String> in(List<String> log) {
        Set<String> started = new HashSet<>();
        Set<String> overlaps = new LinkedHashSet<>();
        String latest = "";
        for (String job : log) {
            if (started.add(job)) {
                latest = job;
            } else if (!job.equals(latest)) {
                overlaps.add("JOBS OVERLAP: " + job + " still ran after " + latest + " had started");
            }
        }
        return List.copyOf(overlaps);
    }
}
