package dev.praetor.server.recovery;

import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.StorageReport;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reports stalled disks, repairs and failed Raft snapshots to {@code doctor}. Pure. */
final class StorageCheck {
    private StorageCheck() {}

    /** Returns nothing if all is well, because the check for free space then speaks for the disks. */
    static List<Observation> of(List<ServerStatus> statuses) {
        Map<Problem, Map<String, String>> messages = new EnumMap<>(Problem.class);
        for (ServerStatus status : statuses) {
            StorageReport storage = status.storage();
            if (storage != null) {
                problems(status.node(), storage)
                        .forEach((problem, message) -> messages.computeIfAbsent(problem, _ -> new TreeMap<>())
                                .put(status.node(), message));
            }
        }
        List<Observation> observed = new ArrayList<>();
        messages.forEach((problem, byNode) ->
                observed.add(problem.observed(String.join(". ", byNode.values()), List.copyOf(byNode.keySet()))));
        return observed;
    }

    private static Map<Problem, String> problems(String node, StorageReport storage) {
        Map<Problem, String> found = new EnumMap<>(Problem.class);
        if (storage.stalled()) {
            found.put(
                    Problem.DISK_STALLED,
                    "The disk of " + node + " has stalled for " + storage.pendingMillis() / 1000 + " s");
        }
        if (storage.waitsOnRequest()) {
            found.put(Problem.REPAIR_REQUESTED, node + " does not vote, because an operator has requested its repair");
        } else if (storage.waiting()) {
            found.put(Problem.DATA_DAMAGED, "The Raft data of " + node + " is damaged: " + storage.damage());
        } else if (storage.catchingUp()) {
            found.put(
                    Problem.DATA_SET_ASIDE,
                    node + " does not vote until it has copied the leader's data, because its own was damaged: "
                            + storage.damage());
        } else if (!storage.setAside().isEmpty()) {
            found.put(
                    Problem.DATA_SET_ASIDE,
                    node + " was repaired, and keeps its damaged files in " + String.join(", ", storage.setAside()));
        }
        if (!storage.snapshotError().isEmpty()) {
            found.put(
                    Problem.RAFT_SNAPSHOT_FAILING,
                    node + " cannot save a Raft snapshot, so its log keeps growing: " + storage.snapshotError());
        }
        return found;
    }
}
