package dev.praetor.agent.config;

import dev.praetor.agent.config.key.IgnoredKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.config.key.NetworkKeys;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Resolves addresses and ports: expands templates, applies defaults and detects conflicts (config.md sections 1, 2 and
 * 10.1). Not thread-safe.
 */
final class NetworkBuilder {

    private static final int MAX_PORT = 65_535;

    private final Settings settings;
    private final HostAddresses host;
    private final PreviousIdentity previous;
    private final AddressTemplate template;
    private final List<String> collected;
    private final List<String> warnings;

    NetworkBuilder(
            Settings settings,
            HostAddresses host,
            PreviousIdentity previous,
            AddressTemplate template,
            List<String> collected,
            List<String> warnings) {
        this.settings = settings;
        this.host = host;
        this.previous = previous;
        this.template = template;
        this.collected = collected;
        this.warnings = warnings;
    }

    NetworkConfig build() throws ConfigException {
        NetworkConfig.Ports ports = ports();
        String bind = bind();
        // Consul reads this key twice, so it reports an error in it twice.
        singleAddress(NetworkKeys.ADVERTISE_ADDR);
        String serfLan = singleAddress(NetworkKeys.SERF_LAN);
        String serfWan = singleAddress(NetworkKeys.SERF_WAN);
        String configured = singleAddress(NetworkKeys.ADVERTISE_ADDR);
        if (Ip.isAny(configured)) {
            throw new ConfigException("Advertise address cannot be 0.0.0.0, :: or [::]");
        }
        String configuredWan = singleAddress(NetworkKeys.ADVERTISE_ADDR_WAN);
        if (Ip.isAny(configuredWan)) {
            throw new ConfigException("Advertise WAN address cannot be 0.0.0.0, :: or [::]");
        }
        Map<String, String> byFamily = new TreeMap<>();
        byFamily.put("lan_ipv4", addressOfFamily(NetworkKeys.ADVERTISE_ADDR_IPV4, false));
        byFamily.put("lan_ipv6", addressOfFamily(NetworkKeys.ADVERTISE_ADDR_IPV6, true));
        byFamily.put("wan_ipv4", addressOfFamily(NetworkKeys.ADVERTISE_ADDR_WAN_IPV4, false));
        byFamily.put("wan_ipv6", addressOfFamily(NetworkKeys.ADVERTISE_ADDR_WAN_IPV6, true));
        byFamily.values().removeIf(String::isEmpty);
        String advertise = configured.isEmpty() ? detectAdvertiseAddress(bind, byFamily) : configured;
        List<String> client = addressList(NetworkKeys.CLIENT_ADDR, List.of(NetworkKeys.CLIENT_ADDR.defaultValue()));
        if (client.stream().anyMatch(each -> each.startsWith("unix://"))) {
            collected.add("client_addr cannot be a unix socket");
            client = List.of();
        }
        if (client.isEmpty() && collected.isEmpty()) {
            warnings.add(
                    "client_addr is empty, so HTTP, DNS and gRPC are disabled unless the addresses block sets them");
        }
        List<String> dns = addressList(NetworkKeys.ADDRESSES_DNS, client);
        List<String> http = addressList(NetworkKeys.ADDRESSES_HTTP, client);
        List<String> https = addressList(NetworkKeys.ADDRESSES_HTTPS, client);
        List<String> grpc = addressList(NetworkKeys.ADDRESSES_GRPC, client);
        List<String> grpcTls = addressList(NetworkKeys.ADDRESSES_GRPC_TLS, client);
        return new NetworkConfig(
                bind,
                advertise,
                configuredWan.isEmpty() ? advertise : configuredWan,
                Map.copyOf(byFamily),
                serfLan.isEmpty() ? bind : serfLan,
                serfWan.isEmpty() ? bind : serfWan,
                client,
                ports.http() < 0 ? List.of() : http,
                ports.https() < 0 ? List.of() : https,
                ports.dns() < 0 ? List.of() : dns,
                ports.grpc() < 0 ? List.of() : grpc,
                ports.grpcTls() < 0 ? List.of() : grpcTls,
                ports);
    }

    private String addressOfFamily(Key<String> key, boolean ipv6) throws ConfigException {
        String found = singleAddress(key);
        if (!found.isEmpty() && (ipv6 ? !Ip.isVersion6(found) : !Ip.isVersion4(found))) {
            throw new ConfigException(key + (ipv6 ? " must be an ipv6 address" : " must be an ipv4 address"));
        }
        return found;
    }

    private NetworkConfig.Ports ports() throws ConfigException {
        int dns = port(NetworkKeys.DNS_PORT);
        int http = port(NetworkKeys.HTTP_PORT);
        int https = port(NetworkKeys.HTTPS_PORT);
        int serverPort = port(NetworkKeys.SERVER_PORT);
        int grpc = port(NetworkKeys.GRPC_PORT);
        int grpcTls = port(NetworkKeys.GRPC_TLS_PORT);
        int serfLan = port(NetworkKeys.SERF_LAN_PORT);
        int serfWan = port(NetworkKeys.SERF_WAN_PORT);
        if (serverPort < 0) {
            throw new ConfigException("server-port must be greater than zero");
        }
        if (serfLan < 0) {
            throw new ConfigException("serf-lan-port must be greater than zero");
        }
        checkPortRange("proxy", IgnoredKeys.PROXY_MIN_PORT, IgnoredKeys.PROXY_MAX_PORT);
        checkPortRange("sidecar", MeshKeys.SIDECAR_MIN_PORT, MeshKeys.SIDECAR_MAX_PORT);
        checkPortRange("expose", MeshKeys.EXPOSE_MIN_PORT, MeshKeys.EXPOSE_MAX_PORT);
        return new NetworkConfig.Ports(http, https, grpc, grpcTls, dns, serfLan, serfWan, serverPort);
    }

    private int port(Key<Integer> key) {
        int port = settings.get(key);
        if (port > MAX_PORT) {
            collected.add(key + ": invalid port: " + port);
        }
        return port <= 0 ? -1 : port;
    }

    private void checkPortRange(String name, Key<Integer> minimum, Key<Integer> maximum) throws ConfigException {
        if (settings.get(maximum) < settings.get(minimum)) {
            throw new ConfigException(
                    name + "_min_port must be less than " + name + "_max_port. To disable, set both to zero.");
        }
    }

    private String bind() throws ConfigException {
        String configured = settings.get(NetworkKeys.BIND_ADDR);
        String expanded;
        try {
            expanded = template.expand(configured);
        } catch (ConfigException e) {
            throw new ConfigException("bind_addr cannot be empty", "bind_addr: " + e.text());
        }
        if (expanded.startsWith("unix://")) {
            throw new ConfigException("bind_addr cannot be a unix socket");
        }
        if (expanded.indexOf(' ') >= 0) {
            throw new ConfigException(
                    "bind_addr cannot contain multiple addresses. Use 'addresses.{dns,http,https}' instead.");
        }
        String literal = expanded.equals("[::]") ? "::" : expanded;
        if (!Ip.isUsable(literal)) {
            throw new ConfigException(
                    "bind_addr cannot be empty",
                    literal.isEmpty()
                            ? "bind_addr: no address found for " + configured
                            : "bind_addr: invalid IP address " + literal);
        }
        return literal;
    }

    /**
     * Detects the address to advertise for a wildcard bind address. If the host has none or several, falls back to
     * {@code advertise_addr_ipv4} or {@code advertise_addr_ipv6}. Consul fails in that case.
     * Without those settings, the agent stays on its previous network.
     */
    private String detectAdvertiseAddress(String bind, Map<String, String> byFamily) throws ConfigException {
        if (!Ip.isAny(bind)) {
            return bind;
        }
        boolean ipv4 = Ip.isVersion4(bind);
        try {
            return ipv4 ? host.onlyPrivate() : host.onlyPublicIpv6();
        } catch (ConfigException undetectable) {
            String configured = byFamily.get(ipv4 ? "lan_ipv4" : "lan_ipv6");
            if (configured != null) {
                return configured;
            }
            InetAddress last = previous.address(settings);
            String successor = last == null ? null : host.successorOf(last, ipv4);
            if (successor == null) {
                throw undetectable;
            }
            warnings.add("This machine has several addresses. Advertising " + successor
                    + ", on the network that the agent used before; set bind_addr or advertise_addr to choose one.");
            return successor;
        }
    }

    private String singleAddress(Key<String> key) {
        List<String> found = addressList(key, List.of());
        if (found.size() > 1) {
            collected.add(key + ": multiple addresses found: " + String.join(" ", found));
            return "";
        }
        if (!found.isEmpty() && found.getFirst().startsWith("unix://")) {
            collected.add(key + " cannot be a unix socket");
            return "";
        }
        return found.isEmpty() ? "" : found.getFirst();
    }

    private List<String> addressList(Key<String> key, List<String> defaultValue) {
        String configured = settings.get(key);
        if (!settings.has(key)) {
            return defaultValue;
        }
        String expanded;
        try {
            expanded = template.expand(configured);
        } catch (ConfigException e) {
            collected.add(key + ": " + e.getMessage());
            return defaultValue;
        }
        List<String> addresses = new ArrayList<>();
        for (String each : AddressTemplate.split(expanded)) {
            String literal = each.equals("[::]") ? "::" : each;
            if (!literal.startsWith("unix://") && !Ip.isUsable(literal)) {
                collected.add(key + ": invalid ip address: " + each);
                continue;
            }
            addresses.add(literal);
        }
        return addresses.isEmpty() && !key.equals(NetworkKeys.CLIENT_ADDR) ? defaultValue : List.copyOf(addresses);
    }

    /** Rejects listeners that share an address and port. */
    static void checkConflicts(NetworkConfig network) throws ConfigException {
        NetworkConfig.Ports ports = network.ports();
        Map<String, String> owners = new TreeMap<>();
        for (String address : network.dns()) {
            claim(owners, address + ":" + ports.dns(), "DNS");
        }
        for (String address : network.http()) {
            claim(owners, address.startsWith("unix://") ? address : address + ":" + ports.http(), "HTTP");
        }
        for (String address : network.https()) {
            claim(owners, address.startsWith("unix://") ? address : address + ":" + ports.https(), "HTTPS");
        }
        claim(owners, network.advertise() + ":" + ports.server(), "RPC Advertise");
        claim(owners, network.advertise() + ":" + ports.serfLan(), "Serf Advertise LAN");
        if (ports.serfWan() > 0) {
            claim(owners, network.advertiseWan() + ":" + ports.serfWan(), "Serf Advertise WAN");
        }
    }

    private static void claim(Map<String, String> owners, String address, String owner) throws ConfigException {
        String first = owners.putIfAbsent(address, owner);
        if (first != null && !(owner.equals("RPC Advertise") && first.startsWith("HTTP"))) {
            throw new ConfigException(owner + " address " + address + " already configured for " + first);
        }
    }
}
