package dev.praetor.migration.plan;

import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.operator.RaftStats;
import java.util.List;
import java.util.Optional;

/**
 * What a Consul server reports about its Raft cluster. Reading it changes nothing and needs no token.
 *
 * @param address the server's current address
 * @param log the end of its log. It is read first, so that an entry that Praetor appends meanwhile is never paired with
 *     the configuration from before the seal
 * @param peers the addresses in its configuration, including non-voters
 * @param leads whether it names itself as the leader
 */
public record ConsulView(String address, RaftStats log, List<String> peers, boolean leads) {

    /**
     * Returns the evidence that the server has been recovered, or has had a leader of its own, since the takeover. An
     * unsealed server is not enough: it may have missed the seal, or have been restored from a backup.
     */
    Optional<String> conflict(ConsulServerLog server, MigrationRecord record) {
        return record.servers().stream()
                .filter(recorded -> recorded.id().equals(server.id()))
                .findFirst()
                .map(recorded -> conflictWith(recorded, record.servers()))
                .orElse(leads ? Optional.of("leads a Consul cluster of its own") : Optional.empty())
                .map(evidence -> server.name() + " " + evidence);
    }

    private Optional<String> conflictWith(ConsulServerLog recorded, List<ConsulServerLog> voters) {
        if (!peers.contains(address) && peers.size() <= 1) {
            // The server is sealed, or has no Raft data.
            return Optional.empty();
        }
        if (log.lastIndex() == 0) {
            // Recovery turns the whole log into a snapshot.
            return Optional.of("was recovered with peers.json");
        }
        if (log.lastTerm() > recorded.lastTerm()) {
            return Optional.of("has entries from a Consul leader in term " + log.lastTerm());
        }
        // A leader that was elected between two attempts to seal may not know yet that it has lost its majority.
        boolean deposed = log.lastTerm() > MigrationStore.TERM_STEP
                && log.lastTerm() < recorded.lastTerm()
                && voters.size() > 1
                && voters.stream().allMatch(voter -> peers.contains(voter.address()));
        return (leads && !deposed) || peers.size() == 1
                ? Optional.of("leads a Consul cluster of its own")
                : Optional.empty();
    }
}
