package dev.praetor.server.members;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.rpc.ServerAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A server as it appears in the LAN or WAN pool (wire-gossip.md section 10).
 *
 * @param name its node name, without the datacenter suffix used in the WAN pool
 * @param id its node ID, or empty if not advertised
 * @param address the address of its server port
 * @param bootstrap whether it may bootstrap a cluster alone
 * @param expect its {@code bootstrap_expect} value, or 0 if unset
 * @param nonVoter whether it never votes
 * @param build the first version number in its build tag
 * @param raftVersion its Raft protocol version, or 0 if not advertised
 * @param wanJoinPort its WAN gossip port, or 0 if not advertised
 * @param tls whether its server port supports TLS
 * @param member the underlying pool member
 */
public record ServerMember(
        String name,
        String datacenter,
        String id,
        InetSocketAddress address,
        boolean bootstrap,
        int expect,
        boolean nonVoter,
        String build,
        int raftVersion,
        int wanJoinPort,
        boolean tls,
        Member member) {

    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");
    private static final int MAX_PORT = 65_535;

    /** Parses a member as a server. Returns null if it is not a server or its tags are invalid. */
    public static @Nullable ServerMember of(Member member) {
        return member.tag("role").equals(Pools.SERVER_ROLE) ? ofPeer(member) : null;
    }

    /** Like {@link #of}, but includes a server that is not advertised at the moment and may still be a Raft peer. */
    public static @Nullable ServerMember ofPeer(Member member) {
        if (!member.tag("role").equals(Pools.SERVER_ROLE) && !Advertisement.isReserved(member)) {
            return null;
        }
        try {
            return parse(member);
        } catch (NumberFormatException malformed) {
            return null;
        }
    }

    private static @Nullable ServerMember parse(Member member) {
        Integer.parseInt(member.tag("vsn"));
        int port = Integer.parseInt(member.tag("port"));
        Matcher build = VERSION.matcher(member.tag("build"));
        if (port < 0 || port > MAX_PORT || !build.find() || !hasGrpc(member)) {
            return null;
        }
        checkFlags(member.tags());
        String datacenter = member.tag("dc");
        String suffix = "." + datacenter;
        String name = member.name();
        return new ServerMember(
                name.endsWith(suffix) ? name.substring(0, name.length() - suffix.length()) : name,
                datacenter,
                member.tag("id"),
                new InetSocketAddress(member.address().getAddress(), port),
                member.tag("bootstrap").equals("1"),
                intTag(member, "expect"),
                !member.tag("nonvoter").isEmpty() || !member.tag("read_replica").isEmpty(),
                build.group(),
                intTag(member, "raft_vsn"),
                intTag(member, "wan_join_port"),
                !member.tag("use_tls").isEmpty(),
                member);
    }

    private static int intTag(Member member, String tag) {
        String value = member.tags().get(tag);
        return value == null ? 0 : Integer.parseInt(value);
    }

    private static void checkFlags(Map<String, String> tags) {
        tags.forEach((tag, value) -> {
            if (tag.startsWith("ft_")) {
                Integer.parseInt(value);
            }
            if (tag.startsWith("sl_")) {
                Integer.parseInt(value.substring(value.lastIndexOf(':') + 1));
                if (value.indexOf(':') < 0) {
                    throw new NumberFormatException(tag);
                }
            }
        });
    }

    /** If a server advertises gRPC ports, at least one must be valid. */
    private static boolean hasGrpc(Member member) {
        String plaintextPort = member.tags().get("grpc_port");
        String tlsPort = member.tags().get("grpc_tls_port");
        return (plaintextPort == null && tlsPort == null) || isPort(plaintextPort) || isPort(tlsPort);
    }

    private static boolean isPort(@Nullable String text) {
        if (text == null) {
            return false;
        }
        try {
            // Consul accepts any positive number.
            return Integer.parseInt(text) > 0;
        } catch (NumberFormatException notANumber) {
            return false;
        }
    }

    /**
     * Returns the server's address as it appears in the Raft configuration: {@code ip:port}, with an IPv6 address in
     * brackets.
     */
    public String raftAddress() {
        return GoAddress.text(address);
    }

    /** Returns the address for RPCs. */
    public ServerAddress rpcAddress() {
        return new ServerAddress(datacenter, name, address, tls);
    }

    /** Returns the description used in log lines. */
    String description() {
        return member.name() + " (Addr: tcp/" + raftAddress() + ") (DC: " + datacenter + ")";
    }

    public MemberStatus status() {
        return member.status();
    }
}
