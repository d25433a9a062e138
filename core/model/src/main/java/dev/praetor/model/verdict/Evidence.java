package dev.praetor.model.verdict;

import dev.praetor.model.catalog.HealthCounts;
import dev.praetor.model.doctor.Finding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a datacenter. A part that the token may not read, or that the servers do not support, is empty.
 *
 * @param leader its address; empty if there is none, and null if no server said
 * @param isFiltered whether ACLs may have hidden a part of the catalog
 * @param isServerHealthHidden whether ACLs denied autopilot's view of the servers or the report of {@code doctor}
 * @param missingServers the servers that are no longer in the cluster, although no operator has removed them
 * @param rejectingServices the services with an instance that rejects its stored configuration
 * @param findings the report of {@code doctor}
 */
public record Evidence(
        @Nullable String leader,
        Coverage coverage,
        boolean isFiltered,
        boolean isServerHealthHidden,
        HealthCounts catalog,
        long unhealthyServers,
        long missingServers,
        long failingPeerings,
        long rejectingServices,
        List<Finding> findings) {

    /** How many of the requests succeeded. */
    public enum Coverage {
        ALL,
        SOME,
        /** The catalog could not be read. */
        NONE
    }
}
