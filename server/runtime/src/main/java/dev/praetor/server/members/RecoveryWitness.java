package dev.praetor.server.members;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.recovery.ClusterIds;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a client agent gossip the ID of a recovered cluster. Gossip does not tell a joining member about failed ones,
 * so this is how a returning server learns of a recovery while the recovered servers are unreachable.
 *
 * <p>The ID comes only from the servers in the member list, never from other clients, so it disappears when those
 * servers leave or are reaped. Agents of a cluster that was never recovered gossip nothing. Thread-safe.
 */
public final class RecoveryWitness implements PoolListener {

    private static final Logger LOG = LoggerFactory.getLogger("agent.client");

    private final Pool lan;
    private final Map<String, String> tags;

    @GuardedBy("this")
    private String advertised = "";

    /** @param tags the client's tags without a cluster ID */
    public RecoveryWitness(Pool lan, Map<String, String> tags) {
        this.lan = lan;
        this.tags = tags;
    }

    /** Returns the latest generation's ID among the servers that have not left, or an empty string if there is none. */
    private static String recoveredCluster(List<Member> members) {
        return members.stream()
                .filter(member -> isServer(member) && member.status() != MemberStatus.LEFT)
                .map(server -> server.tag(RaftClusters.TAG))
                .filter(id -> ClusterIds.generation(id) > 0)
                .max(Comparator.comparingInt(ClusterIds::generation).thenComparing(Comparator.naturalOrder()))
                .orElse("");
    }

    private static boolean isServer(Member member) {
        return member.tag("role").equals(Pools.SERVER_ROLE) || Advertisement.isReserved(member);
    }

    @Override
    public void member(MemberEvent event) {
        if (isServer(event.member())) {
            refresh();
        }
    }

    /** Updates the tag from the member list. Call it once after adding this listener. */
    public synchronized void refresh() {
        String cluster = recoveredCluster(lan.members());
        if (cluster.equals(advertised)) {
            return;
        }
        advertised = cluster;
        Map<String, String> changed = new TreeMap<>(tags);
        if (!cluster.isEmpty()) {
            changed.put(RaftClusters.TAG, cluster);
        }
        lan.tags(changed).whenDone(_ -> {});
        if (!cluster.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("generation", ClusterIds.generation(cluster))
                    .log("the cluster has been recovered from lost quorum");
        }
    }

    @Override
    public void event(UserEvent event) {}
}
