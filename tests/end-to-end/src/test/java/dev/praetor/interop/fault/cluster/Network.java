package dev.praetor.interop.fault.cluster;

import dev.praetor.interop.agent.Prerequisites;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An isolated network in which each server has its own network and mount namespaces. A router between the servers can
 * silently drop packets, like a cut cable. It uses routing rules, so no packet filter is needed. Owned by the fault
 * thread.
 */
final class Network implements Closeable {

    private static final String ROUTER_ADDRESS = "10.77.255.254";
    private static final int SERVER_PORT = 8300;
    private static final int GOSSIP_PORT = 8301;

    private final NamespaceHolder router;
    private final List<NamespaceHolder> holders = new ArrayList<>();
    private final Set<String> cuts = new HashSet<>();

    private Network(NamespaceHolder router) {
        this.router = router;
    }

    /** Creates an empty network. Fails if namespaces are not allowed. */
    static Network create() throws IOException {
        Network network = new Network(NamespaceHolder.root());
        try {
            network.router.run("sh", "-c", "echo 1 >/proc/sys/net/ipv4/ip_forward");
        } catch (IOException failure) {
            network.close();
            throw failure;
        }
        return network;
    }

    /** Returns the reason this machine cannot create a network, or an empty string if it can. */
    static String unavailableReason() {
        for (String program : List.of("unshare", "nsenter", "ip")) {
            if (!Programs.isInstalled(program)) {
                if (Prerequisites.isCi()) {
                    throw new IllegalStateException(program + " is not installed");
                }
                return "this machine has no program '" + program + "'";
            }
        }
        try (Network network = create()) {
            network.attach(address(0, 1));
            return "";
        } catch (IOException failure) {
            return "namespaces are not allowed here: " + failure.getMessage();
        }
    }

    /** Returns the address range of a site, which is the subnet of one datacenter. */
    static String range(int site) {
        return address(site, 0) + "/24";
    }

    /** Returns the address of a server in a site. Servers are numbered from 1. */
    static String address(int site, int server) {
        return "10.77." + site + "." + server;
    }

    private NamespaceHolder attach(String address) throws IOException {
        NamespaceHolder holder = router.child();
        holders.add(holder);
        String interfaceName = "s" + holders.size();
        router.run(
                "ip",
                "link",
                "add",
                interfaceName,
                "type",
                "veth",
                "peer",
                "name",
                "eth0",
                "netns",
                Long.toString(holder.pid()));
        holder.run("sh", "-c", """
            ip addr add %1$s/32 dev eth0 && ip link set eth0 up && ip route add %2$s dev eth0 \
            && ip route add default via %2$s dev eth0\
            """.formatted(address, ROUTER_ADDRESS));
        router.run("sh", "-c", """
            ip link set %1$s up && ip addr add %2$s/32 dev %1$s && ip route add %3$s/32 dev %1$s\
            """.formatted(interfaceName, ROUTER_ADDRESS, address));
        return holder;
    }

    /**
     * Adds a host for a server.
     *
     * @param address a unique address
     * @param directory a short path, because Unix socket paths are limited to 107 bytes
     * @param diskMegabytes the size of a private tmpfs that can be filled, or 0 for a plain directory
     */
    Host addHost(String address, Path directory, int diskMegabytes) throws IOException {
        NamespaceHolder holder = attach(address);
        Path data = directory.resolve("data");
        Files.createDirectories(data);
        if (diskMegabytes > 0) {
            holder.run("mount", "-t", "tmpfs", "-o", "size=" + diskMegabytes + "m", "disk", data.toString());
        }
        return new NamespaceHost(
                holder,
                address,
                Map.of("http", SERVER_PORT + 200, "server", SERVER_PORT, "serf_lan", GOSSIP_PORT, "serf_wan", 8302),
                directory,
                diskMegabytes > 0);
    }

    /** Creates a WAN link between two sites. The caller closes it. See {@link WanLink#create}. */
    WanLink createWanLink(Path program, int site, int other, Duration roundTrip, long seed) throws IOException {
        return WanLink.create(router, program, range(site), range(other), roundTrip, seed);
    }

    /** Starts dropping all packets from one address or range to another. */
    void cut(String from, String to) throws IOException {
        addRule("from " + from + " to " + to);
    }

    /** Starts dropping the connections that one address opens to another's server port, including established ones. */
    void blockConnections(String from, String to) throws IOException {
        addRule("from " + from + " to " + to + " ipproto 6 dport " + SERVER_PORT);
    }

    /** Starts dropping what one address sends to another's LAN gossip port, over UDP and TCP. */
    void blockGossip(String from, String to) throws IOException {
        for (int protocol : List.of(6, 17)) {
            addRule("from " + from + " to " + to + " ipproto " + protocol + " dport " + GOSSIP_PORT);
        }
    }

    private void addRule(String selector) throws IOException {
        if (cuts.add(selector)) {
            changeRule("add", selector);
        }
    }

    private void changeRule(String operation, String selector) throws IOException {
        router.run(("ip rule " + operation + " pref 100 " + selector + " blackhole").split(" ", -1));
    }

    /** A routing rule has no counter, so this counts the packets that arrived at the router and had no other fate. */
    long droppedPackets() throws IOException {
        Map<String, Long> counters = new HashMap<>();
        for (String file : List.of("snmp", "netstat")) {
            List<String> lines = Files.readAllLines(Path.of("/proc/" + router.pid() + "/net/" + file));
            for (int line = 0; line < lines.size(); line += 2) {
                String[] names = lines.get(line).split(" ", -1);
                String[] values = lines.get(line + 1).split(" ", -1);
                for (int column = 1; column < names.length; column++) {
                    counters.put(names[0] + names[column], Long.parseLong(values[column]));
                }
            }
        }
        return counters.get("Ip:InReceives")
                - counters.get("Ip:ForwDatagrams")
                - counters.get("Ip:InDelivers")
                - counters.get("IpExt:InNoRoutes");
    }

    /** Removes all partitions. */
    void heal() throws IOException {
        for (String selector : Set.copyOf(cuts)) {
            changeRule("del", selector);
            cuts.remove(selector);
        }
    }

    @Override
    public void close() throws IOException {
        for (NamespaceHolder holder : holders) {
            holder.close();
        }
        router.close();
    }
}
