package dev.praetor.interop.fault.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * Two datacenters connected by a {@link WanLink}: the primary {@code dc1}, and {@code dc2}, which replicates from it.
 * ACLs deny by default, and the agents' default token is a management token. Owned by the fault thread.
 */
public final class TwoDatacenters implements Closeable {

    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration ROUND_TRIP = Duration.ofMillis(60);

    /** Uses the default, so that CPU contention among six servers on one machine does not trigger elections. */
    private static final int RAFT_MULTIPLIER = 5;

    private static final int PROBES = 5;
    private static final String TOKEN = "11111111-2222-3333-4444-00000000000a";

    private final Network network;
    private final WanLink link;
    private final Cluster primary;
    private final Cluster secondary;

    /** The resources to close, in order. */
    private final Deque<Closeable> resources;

    private TwoDatacenters(
            Network network, WanLink link, Cluster primary, Cluster secondary, Deque<Closeable> resources) {
        this.network = network;
        this.link = link;
        this.primary = primary;
        this.secondary = secondary;
        this.resources = resources;
    }

    /**
     * Starts both datacenters and waits until each accepts writes and can forward requests to the other.
     *
     * @param servers the number of servers per datacenter
     * @param seed the seed for packet loss
     */
    public static TwoDatacenters start(int servers, Path directory, long seed) throws IOException {
        Deque<Closeable> resources = new ArrayDeque<>();
        try {
            Network network = Network.create();
            resources.push(network);
            Path program = WanLink.compile(directory).orElseThrow();
            WanLink link = network.createWanLink(program, 1, 2, ROUND_TRIP, seed);
            resources.push(link);
            Cluster primary = Cluster.start(layout(servers, "dc1", List.of()), directory.resolve("dc1"), network, 1);
            resources.push(primary);
            List<String> joinAddresses =
                    primary.servers().stream().map(ServerProcess::address).toList();
            Cluster secondary =
                    Cluster.start(layout(servers, "dc2", joinAddresses), directory.resolve("dc2"), network, 2);
            resources.push(secondary);
            TwoDatacenters sites = new TwoDatacenters(network, link, primary, secondary, resources);
            sites.awaitReconnected(JOIN_TIMEOUT);
            sites.requireDelay();
            return sites;
        } catch (IOException | RuntimeException failure) {
            closeAll(resources);
            throw failure;
        }
    }

    private static Layout layout(int servers, String datacenter, List<String> joinAddresses) {
        String join = joinAddresses.stream().map(address -> '"' + address + '"').collect(Collectors.joining(", "));
        return new Layout(
                servers,
                true,
                0,
                false,
                RAFT_MULTIPLIER,
                Map.of(),
                List.of(settings(datacenter), "retry_join_wan = [" + join + "]"));
    }

    /** Tunes WAN gossip to detect a partition in seconds instead of minutes. */
    private static String settings(String datacenter) {
        return """
            datacenter = "%1$s"
            primary_datacenter = "dc1"
            disable_update_check = true
            gossip_wan { gossip_interval = "200ms" probe_interval = "1s" probe_timeout = "500ms" suspicion_mult = 3 }
            acl {
              enabled = true
              default_policy = "deny"
              enable_token_replication = true
              tokens { initial_management = "%2$s" agent = "%2$s" default = "%2$s" replication = "%2$s" }
            }
            """.formatted(datacenter, TOKEN);
    }

    /** Verifies that traffic crosses the link: a response faster than the round-trip time must have bypassed it. */
    private void requireDelay() {
        for (WanMembers others : List.of(secondaryMembers(), primaryMembers())) {
            for (int probe = 0; probe < PROBES; probe++) {
                Duration time = others.responseTime();
                if (time.compareTo(ROUND_TRIP) < 0) {
                    throw new IllegalStateException(others.datacenter() + " responded within " + time);
                }
            }
        }
    }

    private WanMembers secondaryMembers() {
        return new WanMembers(primary, "dc2");
    }

    private WanMembers primaryMembers() {
        return new WanMembers(secondary, "dc1");
    }

    public Cluster primary() {
        return primary;
    }

    public Cluster secondary() {
        return secondary;
    }

    /** Returns the fraction of packets that the link has dropped so far, from 0 to 1. */
    public double packetLoss() throws IOException {
        return link.packetLoss();
    }

    /** Partitions the datacenters in both directions. */
    public void cut() throws IOException {
        network.cut(Network.range(1), Network.range(2));
        network.cut(Network.range(2), Network.range(1));
    }

    /** Clears all faults. */
    public void heal() throws IOException {
        primary.heal();
        secondary.heal();
    }

    /** Waits until no server considers any server of the other datacenter alive. */
    public void awaitPartitioned(Duration limit) {
        Awaitility.await("every server notices that the WAN link is cut")
                .atMost(limit)
                .until(() ->
                        secondaryMembers().areUnreachable() && primaryMembers().areUnreachable());
    }

    /** Waits until every server sees all servers of the other datacenter as alive and can forward requests there. */
    public void awaitReconnected(Duration limit) {
        Awaitility.await("every server reaches the other datacenter")
                .atMost(limit)
                .until(() ->
                        secondaryMembers().areReachable() && primaryMembers().areReachable());
    }

    private static void closeAll(Deque<Closeable> resources) throws IOException {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }

    @Override
    public void close() throws IOException {
        closeAll(resources);
    }
}
