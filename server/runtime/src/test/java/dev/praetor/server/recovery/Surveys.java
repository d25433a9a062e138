package dev.praetor.server.recovery;

import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.StorageReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the result of a survey. Servers are named by single letters, and lists of them by strings. */
final class Surveys {
    static final String CLUSTER = "8f14e45f-ceea-367a-9a36-dedd4bea2543";

    final List<StatusSurvey.Report> reports = new ArrayList<>();
    final Map<String, String> errors = new TreeMap<>();

    static RaftPosition position(long term, long index, String voters, String oldVoters, String nonVoters) {
        return new RaftPosition(CLUSTER, term, index, ids(voters), ids(oldVoters), ids(nonVoters), "", null);
    }

    static RaftPosition following(String leader, String cluster, String voters) {
        return new RaftPosition(cluster, 1, 1, ids(voters), List.of(), List.of(), leader, null);
    }

    private static List<String> ids(String letters) {
        return letters.chars().mapToObj(Character::toString).toList();
    }

    /** Adds a response. The server {@code r} is a read replica. */
    Surveys add(String id, RaftPosition position) {
        return add(id, position, null);
    }

    Surveys add(String id, RaftPosition position, StorageReport storage) {
        reports.add(new StatusSurvey.Report(
                new ServerStatus(id, id, id.equals("r"), position, "1.0", 0, 50, 100, 0, 0, null, 0, storage), 0, 0));
        return this;
    }

    /** Changes the release of a server that was added without a storage report. */
    void setVersion(String id, String version) {
        reports.replaceAll(report -> report.status().id().equals(id)
                ? new StatusSurvey.Report(
                        new ServerStatus(
                                id, id, false, report.status().raft(), version, 0, 50, 100, 0, 0, null, 0, null),
                        0,
                        0)
                : report);
    }

    StatusSurvey build() {
        return new StatusSurvey(reports, errors);
    }
}
