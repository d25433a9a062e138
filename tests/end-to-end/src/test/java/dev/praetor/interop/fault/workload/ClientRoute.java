package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.Cluster;

/**
 * The route that a client's requests take to their target datacenter.
 *
 * @param requested the servers that receive the requests
 * @param datacenter the target datacenter, or empty for the servers' own
 */
public record ClientRoute(Cluster requested, String datacenter) {

    /** Returns a direct route to the cluster. */
    public static ClientRoute direct(Cluster cluster) {
        return new ClientRoute(cluster, "");
    }

    /** Returns the tally for this route. Forwarded requests are counted separately from direct requests. */
    Tally tally(Tally all) {
        return datacenter.isEmpty() ? all : all.withPrefix("far ");
    }
}
