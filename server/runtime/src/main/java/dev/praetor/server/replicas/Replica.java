package dev.praetor.server.replicas;

import dev.praetor.model.recovery.VoterState;
import dev.praetor.model.replicas.HashResponse;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A member of the Raft configuration and its response. */
record Replica(String node, boolean voter, HashResponse response) {
    String id() {
        return response.id();
    }

    boolean isWorking() {
        return VoterState.of(response.ready(), response.slow()).isWorking();
    }

    boolean isComparableTo(Replica other) {
        return response.hashes() != null
                && other.response.hashes() != null
                && response.version().equals(other.response.version());
    }

    boolean agreesWith(Replica other) {
        return isComparableTo(other) && hashes().equals(other.hashes());
    }

    /** May name a table twice. */
    Stream<String> tablesThatDifferFrom(Replica other) {
        return Stream.concat(hashes().keySet().stream(), other.hashes().keySet().stream())
                .filter(table ->
                        !Objects.equals(hashes().get(table), other.hashes().get(table)));
    }

    private Map<String, String> hashes() {
        return Objects.requireNonNullElse(response.hashes(), Map.of());
    }
}
