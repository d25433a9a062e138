package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.DiskAndClock;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The number of calls that disk and clock faults had affected on some servers at one time. */
record Hits(Map<DiskAndClock, Long> counts) {

    static Hits of(List<ServerProcess> servers) {
        return new Hits(servers.stream()
                .map(server -> server.faults().orElseThrow())
                .collect(Collectors.toMap(disk -> disk, DiskAndClock::hits)));
    }

    boolean haveAllGrown() {
        return counts.entrySet().stream().allMatch(count -> count.getKey().hits() > count.getValue());
    }
}
