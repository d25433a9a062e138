package dev.praetor.cli.format;

import java.util.List;
import java.util.stream.Collectors;

/** The warning that commands print when servers of different Raft clusters share a gossip pool. Pure. */
public final class SplitClusterWarning {

    private SplitClusterWarning() {}

    /**
     * Formats the warning.
     *
     * @param count the number of clusters
     * @param servers the server names of each cluster, as far as the caller may see them
     */
    public static String of(String count, List<List<String>> servers) {
        String names = servers.stream().map(cluster -> " " + cluster).collect(Collectors.joining());
        return "WARNING: The servers belong to " + count + " different Raft clusters" + (names.isEmpty() ? "" : ":")
                + names + ". Each cluster has its own leader and data. See"
                + " docs/operate/failures/split-cluster.md#servers-belong-to-different-raft-clusters.";
    }
}
