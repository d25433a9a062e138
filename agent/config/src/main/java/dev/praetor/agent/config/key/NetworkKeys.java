package dev.praetor.agent.config.key;

import java.util.Map;

/** The addresses and ports of an agent. */
public final class NetworkKeys {

    static final KeyGroup KEYS = new KeyGroup("Addresses and ports", Scope.LOCAL);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();

    public static final Key<String> BIND_ADDR =
            KEYS.text("bind_addr", "0.0.0.0").inDev("127.0.0.1").doc("Bind address for gossip and server RPC.");
    public static final Key<String> CLIENT_ADDR =
            KEYS.text("client_addr", "127.0.0.1").doc("Bind addresses for HTTP, gRPC and DNS, separated by spaces.");
    public static final Key<String> SERF_LAN = KEYS.text("serf_lan", "").doc("Overrides `bind_addr` for LAN gossip.");
    public static final Key<String> SERF_WAN = KEYS.text("serf_wan", "").doc("Overrides `bind_addr` for WAN gossip.");
    public static final Key<String> ADDRESSES_DNS =
            KEYS.text("addresses.dns", "").doc("Overrides `client_addr` for DNS.");
    public static final Key<String> ADDRESSES_HTTP =
            KEYS.text("addresses.http", "").doc("Overrides `client_addr` for HTTP. Accepts `unix://` paths.");
    public static final Key<String> ADDRESSES_HTTPS =
            KEYS.text("addresses.https", "").doc("Overrides `client_addr` for HTTPS.");
    public static final Key<String> ADDRESSES_GRPC =
            KEYS.text("addresses.grpc", "").doc("Overrides `client_addr` for plaintext gRPC.");
    public static final Key<String> ADDRESSES_GRPC_TLS =
            KEYS.text("addresses.grpc_tls", "").doc("Overrides `client_addr` for gRPC with TLS.");
    public static final Key<String> ADVERTISE_ADDR = KEYS.text("advertise_addr", "")
            .doc("Address that other members connect to. Defaults to the bind address or the private IP.");
    public static final Key<String> ADVERTISE_ADDR_IPV4 = KEYS.text("advertise_addr_ipv4", "")
            .doc("The node's tagged address `lan_ipv4`, which DNS returns in A records.");
    public static final Key<String> ADVERTISE_ADDR_IPV6 = KEYS.text("advertise_addr_ipv6", "")
            .doc("The node's tagged address `lan_ipv6`, which DNS returns in AAAA records.");
    public static final Key<String> ADVERTISE_ADDR_WAN = KEYS.text("advertise_addr_wan", "")
            .doc("Address that other datacenters connect to. Defaults to `advertise_addr`.");
    public static final Key<String> ADVERTISE_ADDR_WAN_IPV4 =
            KEYS.text("advertise_addr_wan_ipv4", "").doc("The node's tagged address `wan_ipv4`.");
    public static final Key<String> ADVERTISE_ADDR_WAN_IPV6 =
            KEYS.text("advertise_addr_wan_ipv6", "").doc("The node's tagged address `wan_ipv6`.");
    public static final Key<Map<String, String>> TAGGED_ADDRESSES =
            KEYS.pairs("tagged_addresses").doc("Additional node addresses, by tag.");
    public static final Key<Boolean> TRANSLATE_WAN_ADDRS = RELOADABLE
            .flag("translate_wan_addrs", false, "TranslateWANAddrs")
            .doc("Returns WAN addresses in results from other datacenters.");
    public static final Key<Integer> DNS_PORT = KEYS.integer("ports.dns", 8600).doc("DNS port, or -1 to disable it.");
    public static final Key<Integer> HTTP_PORT =
            KEYS.integer("ports.http", 8500).doc("HTTP port, or -1 to disable it.");
    public static final Key<Integer> HTTPS_PORT =
            KEYS.integer("ports.https", -1).doc("HTTPS port, or -1 to disable it.");
    public static final Key<Integer> GRPC_PORT =
            KEYS.integer("ports.grpc", -1).inDev(8502).doc("Plaintext gRPC port, or -1 to disable it.");
    public static final Key<Integer> GRPC_TLS_PORT =
            KEYS.integer("ports.grpc_tls", -1).onServers(8503).doc("gRPC port with TLS, or -1 to disable it.");
    public static final Key<Integer> SERVER_PORT =
            KEYS.integer("ports.server", 8300).doc("Port for server RPC and Raft.");
    public static final Key<Integer> SERF_LAN_PORT =
            KEYS.integer("ports.serf_lan", 8301).doc("LAN gossip port.");
    public static final Key<Integer> SERF_WAN_PORT =
            KEYS.integer("ports.serf_wan", 8302).doc("WAN gossip port, or -1 to disable it.");
    public static final Key<String> UNIX_SOCKETS_USER =
            KEYS.text("unix_sockets.user", "", "UnixSocketUser").doc("Owner of the agent's Unix sockets.");
    public static final Key<String> UNIX_SOCKETS_GROUP =
            KEYS.text("unix_sockets.group", "", "UnixSocketGroup").doc("Group of the agent's Unix sockets.");
    public static final Key<String> UNIX_SOCKETS_MODE =
            KEYS.text("unix_sockets.mode", "", "UnixSocketMode").doc("Octal permissions of the agent's Unix sockets.");

    private NetworkKeys() {}
}
