package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.Cluster;
import java.util.Optional;

/**
 * A checkpoint at which a datacenter had a leader. While that leader remains, faults in other datacenters must not
 * cause its clients' requests to be rejected.
 *
 * @param workload the datacenter's workload
 * @param rejections the number of requests rejected before the checkpoint
 */
public record StableLeader(LeaderTerm term, Workload workload, long rejections) {

    public static StableLeader now(Cluster cluster, Workload workload) {
        // Read the term first, so that rejections from an election between the two reads are not counted.
        LeaderTerm term = LeaderTerm.now(cluster);
        return new StableLeader(term, workload, workload.tally().rejections());
    }

    /** Returns a violation if requests were rejected since the checkpoint without an election. */
    public Optional<String> violation() {
        long rejected = workload.tally().rejections() - rejections;
        return rejected == 0 || !term.isCurrent()
                ? Optional.empty()
                : Optional.of(rejected + " requests refused without an election: " + workload.tally());
    }
}
