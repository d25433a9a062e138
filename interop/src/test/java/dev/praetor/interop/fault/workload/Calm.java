package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.Cluster;
import java.util.Optional;

/**
 * A checkpoint at which a datacenter had a leader. While that leader remains, faults in other datacenters must not
 * cause its clients' requests to be rejected.
 *
 * @param workload the datacenter's workload
 * @param refusals the number of requests rejected before the checkpoint
 */
public record Calm(LeaderTerm term, Workload workload, long refusals) {

    public static Calm now(Cluster cluster, Workload workload) {
        // Read the term first, so that rejections from an election between the two reads are not counted.
        LeaderTerm term = LeaderTerm.now(cluster);
        return new Calm(term, workload, workload.tally().refusals());
    }

    /** Returns a violation if requests were rejected since the checkpoint without an election. */
    public Optional<String> violation() {
        long refused = workload.tally().refusals() - refusals;
        return refused == 0 || !term.lasts()
                ? Optional.empty()
                : Optional.of(refused + " requests refused without an election: " + workload.tally());
    }
}
