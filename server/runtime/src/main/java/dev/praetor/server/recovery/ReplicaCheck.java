package dev.praetor.server.recovery;

import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.replicas.ReplicaDifference;
import dev.praetor.model.replicas.ReplicaReport;
import java.util.List;
import java.util.stream.Collectors;

/** The {@code doctor} check that names the servers whose states differ, or recently did. Pure. */
final class ReplicaCheck {
    private ReplicaCheck() {}

    /** Returns at most one observation. */
    static List<Observation> of(ReplicaReport report) {
        List<ReplicaDifference> all = report.differences();
        List<ReplicaDifference> open =
                all.stream().filter(each -> !each.resolved()).toList();
        if (open.isEmpty()) {
            return all.isEmpty() ? List.of() : List.of(Observation.ok("replicas", "Resolved: " + describe(all)));
        }
        return List.of(
                open.stream().allMatch(ReplicaDifference::disputed)
                        ? Problem.REPLICAS_DISPUTED.observed(describe(open))
                        : Problem.REPLICA_DIFFERS.observed(
                                describe(open),
                                open.stream()
                                        .filter(each -> !each.disputed())
                                        .map(ReplicaDifference::node)
                                        .toList()));
    }

    private static String describe(List<ReplicaDifference> differences) {
        return differences.stream()
                .map(each -> each.node() + " differed from " + (each.disputed() ? "another server" : "the majority")
                        + " in " + String.join(", ", each.tables()) + " at index " + each.index())
                .collect(Collectors.joining("; "));
    }
}
