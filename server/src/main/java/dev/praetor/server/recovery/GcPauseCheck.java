package dev.praetor.server.recovery;

import dev.praetor.base.metrics.GcPauses;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.recovery.ServerStatus;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The {@code doctor} check that warns if a recent GC pause took half of a server's election timeout. Pure. */
final class GcPauseCheck {

    private GcPauseCheck() {}

    static Finding of(List<ServerStatus> servers) {
        List<ServerStatus> reporting = servers.stream()
                .filter(server -> server.electionTimeoutMillis() > 0)
                .sorted(Comparator.comparing(ServerStatus::node))
                .toList();
        if (reporting.isEmpty()) {
            return Finding.ok("gc", "GC pauses cannot cause an election on an in-memory server");
        }
        String message = "Longest GC pause in the last " + GcPauses.WINDOW.toMinutes()
                + " minutes, against the election timeout: "
                + reporting.stream().map(GcPauseCheck::describe).collect(Collectors.joining(", "));
        return reporting.stream().anyMatch(server -> 2 * server.gcPauseMillis() >= server.electionTimeoutMillis())
                ? Finding.warn(
                        "gc", message, "Give the server more CPU and memory, or raise performance.raft_multiplier")
                : Finding.ok("gc", message);
    }

    private static String describe(ServerStatus server) {
        return server.node() + " " + server.gcPauseMillis() + " of " + server.electionTimeoutMillis() + " ms";
    }
}
