package dev.praetor.agent.cluster;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.config.key.NetworkKeys;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Marks an enrolled server whose TLS gRPC port still has its default, local address, which peers cannot reach. */
public final class PeerPortTag {

    private static final String TAG = "praetor_grpc_local";

    private PeerPortTag() {}

    static Map<String, String> addTo(Map<String, String> tags, RuntimeConfig config) {
        Settings settings = config.settings();
        NetworkConfig network = config.network();
        Map<String, String> all = new TreeMap<>(tags);
        if (settings.has(EnrollmentKeys.DIRECTORY)
                && settings.get(MeshKeys.PEERING_ENABLED)
                && !settings.has(NetworkKeys.ADDRESSES_GRPC_TLS)
                && !network.grpcTls().isEmpty()
                && !network.isReachable(network.grpcTls())) {
            all.put(TAG, "1");
        }
        return all;
    }

    /** Returns the names of the live servers that have the tag. */
    public static List<String> servers(Pool lan) {
        return lan.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE
                        && !member.tag(TAG).isEmpty())
                .map(Member::name)
                .sorted()
                .toList();
    }
}
