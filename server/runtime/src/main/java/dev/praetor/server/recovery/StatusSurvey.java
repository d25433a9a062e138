package dev.praetor.server.recovery;

import dev.praetor.model.recovery.Election;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.VoterState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The responses of several servers to one round of status requests.
 *
 * @param errors the errors that servers responded with, by ID
 */
record StatusSurvey(List<Report> reports, Map<String, String> errors) {
    private static final Pattern STRICT_RELEASE = Pattern.compile("0\\.[0-9]\\.");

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

    /** Returns the election among the responding servers that store entries. */
    Election election(String cluster) {
        // A recovery can lose writes, so it is no remedy for servers that are merely slow.
        Set<String> voting = responding(cluster, VoterState::storesEntries);
        Map<String, RaftPosition> positions = new TreeMap<>();
        Set<String> strict = new TreeSet<>();
        for (ServerStatus status : statuses()) {
            if (voting.contains(status.id())) {
                positions.put(status.id(), status.raft());
                if (STRICT_RELEASE.matcher(status.version()).lookingAt()) {
                    strict.add(status.id());
                }
            }
        }
        return new Election(positions, errors.keySet(), strict);
    }
}
