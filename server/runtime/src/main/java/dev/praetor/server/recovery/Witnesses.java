package dev.praetor.server.recovery;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.server.members.Advertisement;
import dev.praetor.server.members.ServerMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Finds evidence of a recovery in the LAN pool. A witness is an agent that gossips a later generation's cluster ID.
 * Thread-safe; no method blocks.
 */
record Witnesses(Pool lan, String datacenter) {
    /** Each agent passes on the tags of all members that it sees, so a sample is enough in a large pool. */
    private static final int MAX_CONTACTS = 16;

    /** Returns the servers and client agents that gossip a later generation of the cluster. */
    List<Member> ofLaterGeneration(String cluster) {
        return lan.members().stream()
                .filter(member -> testifies(member, cluster))
                .toList();
    }

    static boolean testifies(Member member, String cluster) {
        return member.status() != MemberStatus.LEFT && ClusterIds.supersedes(member.tag(RaftClusters.TAG), cluster);
    }

    /** Returns the cluster ID that this server gossips. */
    String advertisedCluster() {
        return lan.self().tag(RaftClusters.TAG);
    }

    /**
     * Returns the IDs of the servers that could lead a recovery of the cluster. Those that left count too: autopilot
     * removes the servers on the other side of a partition.
     */
    Set<String> servers(String cluster) {
        return lan.members().stream()
                .filter(member -> !ClusterIds.supersedes(cluster, member.tag(RaftClusters.TAG)))
                .map(ServerMember::ofPeer)
                .filter(Objects::nonNull)
                .filter(server ->
                        server.datacenter().equals(datacenter) && !server.id().isEmpty())
                .map(ServerMember::id)
                .collect(Collectors.toSet());
    }

    /** Returns whether the first attempt of {@code retry_join} is still in progress. */
    boolean isJoining() {
        return Advertisement.isReserved(lan.self());
    }

    /**
     * Exchanges member lists with several agents at once. Serf's own rejoin is not enough: it stops at the first member
     * that responds, which may have been lost too.
     *
     * @param afterStart whether to include the members from before this server started
     * @return a condition that holds once all exchanges have ended
     */
    BooleanSupplier contact(boolean afterStart) {
        Set<String> known = new TreeSet<>(afterStart ? lan.previousMembers() : List.of());
        lan.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .forEach(member -> known.add(member.name() + "/" + GoAddress.text(member.address())));
        String self = lan.self().name() + "/";
        known.removeIf(address -> address.startsWith(self));
        List<String> addresses = new ArrayList<>(known);
        Collections.shuffle(addresses);
        List<String> sample = addresses.subList(0, Math.min(MAX_CONTACTS, addresses.size()));
        AtomicInteger pending = new AtomicInteger(sample.size());
        sample.forEach(address -> lan.join(List.of(address), false).whenDone(_ -> pending.decrementAndGet()));
        return () -> pending.get() == 0;
    }
}
