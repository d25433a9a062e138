package dev.praetor.server.members;

import dev.praetor.base.Version;
import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.server.settings.ServerSettings;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.TreeMap;

/**
 * The gossip tags of a server (wire-gossip.md section 10).
 *
 * @param id its node ID
 * @param port its server port
 * @param grpcPort 0 or less if disabled
 * @param grpcTlsPort 0 or less if disabled
 * @param wanPort its WAN gossip port; 0 or less if disabled
 * @param bootstrap whether it may bootstrap a cluster alone
 * @param expect its {@code bootstrap_expect} value, or 0 if unset
 * @param acls whether ACLs are enabled
 * @param tls whether its server port supports TLS
 */
public record ServerTags(
        String datacenter,
        String id,
        int port,
        int grpcPort,
        int grpcTlsPort,
        int wanPort,
        boolean bootstrap,
        int expect,
        boolean acls,
        boolean tls) {

    private static final Member.Versions VERSIONS = new Member.Versions(1, 5, 2, 2, 5, 4);

    /** Returns the tags for the LAN pool. */
    public Map<String, String> lan() {
        Map<String, String> tags = wan();
        if (wanPort > 0) {
            tags.put("wan_join_port", Integer.toString(wanPort));
        }
        return tags;
    }

    /** Returns the tags for the WAN pool. */
    public Map<String, String> wan() {
        Map<String, String> tags = new TreeMap<>();
        tags.put("role", Pools.SERVER_ROLE);
        tags.put("dc", datacenter);
        tags.put("segment", "");
        tags.put("id", id);
        tags.put("vsn", Integer.toString(Version.PROTOCOL));
        tags.put("vsn_min", Integer.toString(Version.PROTOCOL_MINIMUM));
        tags.put("vsn_max", Integer.toString(Version.PROTOCOL_MAXIMUM));
        tags.put("build", Version.RELEASE + ":" + Version.REVISION);
        tags.put("port", Integer.toString(port));
        tags.put("raft_vsn", "3");
        tags.put("acls", acls ? "1" : "0");
        tags.put("ft_fs", "1");
        tags.put("ft_si", "1");
        if (bootstrap) {
            tags.put("bootstrap", "1");
        }
        if (expect > 0) {
            tags.put("expect", Integer.toString(expect));
        }
        if (tls) {
            tags.put("use_tls", "1");
        }
        if (grpcPort > 0) {
            tags.put("grpc_port", Integer.toString(grpcPort));
        }
        if (grpcTlsPort > 0) {
            tags.put("grpc_tls_port", Integer.toString(grpcTlsPort));
        }
        return tags;
    }

    /** Returns the tags with those that mark a read replica. Consul sets both. */
    public static Map<String, String> asReadReplica(Map<String, String> tags) {
        Map<String, String> marked = new TreeMap<>(tags);
        marked.put("read_replica", "1");
        marked.put("nonvoter", "1");
        return marked;
    }

    /** Returns a live member with these tags and Consul's protocol versions. */
    public static Member member(String name, InetSocketAddress address, Map<String, String> tags) {
        return new Member(name, address, tags, MemberStatus.ALIVE, VERSIONS);
    }

    /** Returns the pools of a standalone server without a network. */
    public static Pools standalone(ServerSettings settings) {
        ServerTags tags = new ServerTags(
                settings.datacenter(),
                settings.nodeId(),
                settings.serverPort(),
                settings.grpcPort(),
                settings.grpcTlsPort(),
                0,
                settings.bootstrap(),
                0,
                settings.acl().enabled(),
                false);
        InetSocketAddress address = new InetSocketAddress(GoAddress.of(settings.address()), 0);
        return Pools.standalone(
                member(settings.nodeName(), address, PraetorTag.addTo(tags.lan())),
                member(settings.nodeName() + "." + settings.datacenter(), address, tags.wan()));
    }
}
