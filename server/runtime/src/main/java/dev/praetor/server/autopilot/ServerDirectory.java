package dev.praetor.server.autopilot;

import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.operator.RaftCluster;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.members.ServerRule;
import dev.praetor.state.catalog.CatalogReads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists this datacenter's servers that may be Raft peers, using gossip and the catalog. Thread-safe. */
public final class ServerDirectory {

    private final Pool lan;
    private final Consensus consensus;
    private final String datacenter;
    private final ServerRule rule;

    public ServerDirectory(Pool lan, Consensus consensus, String datacenter, ServerRule rule) {
        this.lan = lan;
        this.consensus = consensus;
        this.datacenter = datacenter;
        this.rule = rule;
    }

    /** Lists the servers, with their zones taken from the node metadata key {@code zoneTag} unless it is empty. */
    List<KnownServer> servers(String zoneTag) {
        List<KnownServer> servers = new ArrayList<>();
        List<String> peers = consensus.members().stream().map(peer -> peer.id()).toList();
        for (Member member : lan.members()) {
            // A peer stays known while it restarts, and while the rule admits no new servers.
            boolean isPeer = PraetorTag.isSet(member) && peers.contains(member.tag("id"));
            ServerMember server = isPeer ? ServerMember.ofPeer(member) : ServerMember.of(member);
            if (server != null
                    && server.datacenter().equals(datacenter)
                    && (isPeer || rule.rejectionReason(server).isEmpty())) {
                servers.add(toKnownServer(server, zoneTag));
            }
        }
        return servers;
    }

    List<RaftCluster> conflictingClusters() {
        return RaftClusters.conflicting(lan.members());
    }

    /** Returns a server's current node metadata from the catalog. */
    Map<String, String> meta(String nodeName) {
        Node node = CatalogReads.node(consensus.snapshot(), nodeName);
        Map<String, String> meta = node == null ? null : node.meta();
        return meta == null ? Map.of() : meta;
    }

    private KnownServer toKnownServer(ServerMember server, String zoneTag) {
        return new KnownServer(
                server.id(),
                server.name(),
                server.raftAddress(),
                server.status(),
                server.build(),
                server.raftVersion(),
                server.nonVoter(),
                zoneTag.isEmpty() ? "" : meta(server.name()).getOrDefault(zoneTag, ""),
                RaftClusters.differ(lan.self(), server.member()));
    }
}
