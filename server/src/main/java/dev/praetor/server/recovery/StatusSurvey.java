package dev.praetor.server.recovery;

import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.VoterState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The responses of several servers to one round of status requests.
 *
 * @param errors the errors that servers responded with, by ID
 */
record StatusSurvey(List<Report> reports, Map<String, String> errors) {
    /** A status, and this server's clock before and after the request, in milliseconds since the epoch. */
    record Report(ServerStatus status, long sentMillis, long receivedMillis) {}

    List<ServerStatus> statuses() {
        return reports.stream().map(Report::status).toList();
    }

    /**
     * Returns the IDs of the servers that responded and could vote in the cluster. If in doubt, a server counts: one
     * without a cluster ID adopts any, and one without a status may be a member.
     */
    Set<String> responding(String cluster) {
        Set<String> ids = new TreeSet<>(errors.keySet());
        statuses().stream()
                .filter(status -> status.raft().cluster().isEmpty()
                        || status.raft().cluster().equals(cluster))
                .forEach(status -> ids.add(status.id()));
        return ids;
    }

    /** Returns the IDs of the responding servers, except those whose reported state does not meet a condition. */
    Set<String> responding(String cluster, Predicate<VoterState> condition) {
        Set<String> ids = responding(cluster);
        statuses().stream()
                .filter(status -> !condition.test(VoterState.of(status.storage())))
                .forEach(status -> ids.remove(status.id()));
        return ids;
    }
}
