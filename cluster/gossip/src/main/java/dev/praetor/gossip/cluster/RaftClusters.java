package dev.praetor.gossip.cluster;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.operator.RaftCluster;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Detects servers of different Raft clusters in one LAN pool. Such servers look like one cluster but hold different
 * data. Pure.
 *
 * <p>Each server gossips its cluster's ID in a tag. A server without the tag never counts as a conflict. It may still
 * have data: the tag is missing not only before a server joins a cluster, but also just after each start and in older
 * releases.
 */
public final class RaftClusters {

    /** The gossip tag that holds the cluster ID. Client agents have it only as a {@code RecoveryWitness}. */
    public static final String TAG = "praetor_cluster";

    private RaftClusters() {}

    /** Returns the clusters of the live servers, ordered by server name; empty unless there are at least two. */
    public static List<RaftCluster> conflicting(List<Member> members) {
        Map<String, List<String>> names = members.stream()
                .filter(member -> member.status() == MemberStatus.ALIVE
                        && !member.tag(TAG).isEmpty()
                        && member.tag("role").equals(Pools.SERVER_ROLE))
                .collect(Collectors.groupingBy(
                        member -> member.tag(TAG),
                        TreeMap::new,
                        Collectors.mapping(Member::name, Collectors.toList())));
        if (names.size() < 2) {
            return List.of();
        }
        return names.entrySet().stream()
                .map(cluster -> new RaftCluster(
                        cluster.getKey(), cluster.getValue().stream().sorted().toList()))
                .sorted(Comparator.comparing(cluster -> cluster.servers().getFirst()))
                .toList();
    }

    /** Whether two servers are known to belong to different clusters. */
    public static boolean differ(Member one, Member other) {
        return !one.tag(TAG).isEmpty()
                && !other.tag(TAG).isEmpty()
                && !one.tag(TAG).equals(other.tag(TAG));
    }
}
