package dev.praetor.server.replicas;

import dev.praetor.model.recovery.Quorum;
import dev.praetor.model.replicas.HashResponse;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.model.replicas.ReplicaResult;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which servers differ, from the responses of all members for one checkpoint. Pure. */
final class Verdict {
    private final List<Replica> replicas;
    private final Quorum quorum;
    private final List<Replica> majority;

    Verdict(List<Replica> replicas) {
        this.replicas = List.copyOf(replicas);
        List<Replica> voters = replicas.stream().filter(Replica::voter).toList();
        quorum = Quorum.of(ids(voters.stream()));
        majority = voters.stream()
                .filter(voter -> quorum.isMetBy(ids(voters.stream().filter(voter::agreesWith))))
                .toList();
    }

    /** Returns the voters that agree in every table, or none unless they are more than half of all voters. */
    List<Replica> majority() {
        return majority;
    }

    /** Returns the status for a {@link ReplicaReport}. */
    String status() {
        if (results().stream().anyMatch(result -> !result.tables().isEmpty())) {
            return ReplicaReport.DIFFERENT;
        }
        return !majority.isEmpty() && replicas.stream().allMatch(majority.getFirst()::agreesWith)
                ? ReplicaReport.EQUAL
                : ReplicaReport.INCOMPLETE;
    }

    /** Returns each server's result, by node name. */
    List<ReplicaResult> results() {
        return replicas.stream()
                .sorted(Comparator.comparing(Replica::node))
                .map(this::judge)
                .toList();
    }

    Optional<ReplicaResult> result(String id) {
        return replicas.stream()
                .filter(replica -> replica.id().equals(id))
                .findFirst()
                .map(this::judge);
    }

    /** Returns whether a server differs from the majority, and the working voters of that majority are a quorum. */
    boolean allowsRepairOf(String id) {
        return result(id).filter(result -> result.is(ReplicaResult.DIFFERS)).isPresent()
                && quorum.isMetWithout(id, ids(majority.stream().filter(Replica::isWorking)));
    }

    private static List<String> ids(Stream<Replica> replicas) {
        return replicas.map(Replica::id).toList();
    }

    private ReplicaResult judge(Replica replica) {
        Stream<Replica> candidates = majority.isEmpty()
                ? replicas.stream().filter(other -> !other.id().equals(replica.id()))
                : majority.stream();
        List<Replica> references = candidates.filter(replica::isComparableTo).toList();
        if (references.isEmpty()) {
            return new ReplicaResult(
                    replica.id(),
                    replica.node(),
                    replica.voter(),
                    ReplicaResult.NOT_COMPARED,
                    List.of(),
                    obstacle(replica.response()));
        }
        List<String> tables = references.stream()
                .flatMap(replica::tablesThatDifferFrom)
                .distinct()
                .sorted()
                .toList();
        String ifDifferent = majority.isEmpty() ? ReplicaResult.DISPUTED : ReplicaResult.DIFFERS;
        return new ReplicaResult(
                replica.id(),
                replica.node(),
                replica.voter(),
                tables.isEmpty() ? ReplicaResult.AGREES : ifDifferent,
                tables,
                "");
    }

    private String obstacle(HashResponse response) {
        if (!response.error().isEmpty()) {
            return response.error();
        }
        if (response.hashes() == null) {
            return response.reached()
                    ? "it did not finish hashing in time"
                    : "it is behind the leader, or has just restarted";
        }
        return majority.isEmpty()
                ? "no other server of release " + response.version() + " took part"
                : "it runs " + response.version() + ", and the majority runs "
                        + majority.getFirst().response().version();
    }
}
