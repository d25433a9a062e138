package dev.praetor.server.recovery;

import dev.praetor.base.metrics.GcPauses;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.recovery.ServerStatus;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The {@code doctor} check that warns if a recent GC pause took half of a server's election timeout. Pure. */
final class GcPauseCheck {

    private GcPauseCheck() {}

    static Observation of(List<ServerStatus> servers) {
        List<ServerStatus> reporting = servers.stream()
                .filter(server -> server.electionTimeoutMillis() > 0)
                .sorted(Comparator.comparing(ServerStatus::node))
                .toList();
        if (reporting.isEmpty()) {
            return Observation.ok("gc", "GC pauses cannot cause an election on an in-memory server");
        }
        String message = "Longest GC pause in the last " + GcPauses.WINDOW.toMinutes()
                + " minutes, against the election timeout: "
                + reporting.stream().map(GcPauseCheck::describe).collect(Collectors.joining(", "));
        return reporting.stream().anyMatch(server -> 2 * server.gcPauseMillis() >= server.electionTimeoutMillis())
                ? Problem.LONG_GC_PAUSE.observed(message)
                : Observation.ok("gc", message);
    }

    private static String describe(ServerStatus server) {
        return server.node() + " " + server.gcPauseMillis() + " of " + server.electionTimeoutMillis() + " ms";
    }
}
