package dev.praetor.server.replicas;

import dev.praetor.model.recovery.StorageReport;
import dev.praetor.model.recovery.VoterState;
import dev.praetor.model.replicas.HashResponse;
import java.util.List;
import java.util.Map;

/**
 * Runs the replica check's decision for the tests of other packages.
 *
 * @param reports by ID; a voter without one is down
 */
public record ReplicaView(List<String> voters, Map<String, StorageReport> reports) {
    /** Returns whether a server gives up its data if it is the only one that differs. */
    public boolean repairs(String different) {
        return new Verdict(voters.stream()
                        .map(id -> new Replica(id, true, response(id, different)))
                        .toList())
                .allowsRepairOf(different);
    }

    private HashResponse response(String id, String different) {
        VoterState state = reports.containsKey(id) ? VoterState.of(reports.get(id)) : VoterState.SILENT;
        Map<String, String> hashes = Map.of("kvs", id.equals(different) ? "wrong" : "right");
        return state.storesEntries()
                ? new HashResponse(id, "1.0", id, true, true, hashes, "", true, state == VoterState.SLOW)
                : HashResponse.failed(id, "no hashes");
    }
}
