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

    private static final Duration MEET_LIMIT = Duration.ofMinutes(2);

    /** Uses the default, so that CPU contention among six servers on one machine does not trigger elections. */
    private static final int RAFT_MULTIPLIER = 5;

    private static final int PROBES = 5;
    private static final String TOKEN = "11111111-2222-3333-4444-00000000000a";

    private final Network network;
    private final WanLink line;
    private final Cluster primary;
    private final Cluster secondary;

    /** The resources to close, in order. */
    private final Deque<Closeable> parts;

    private TwoDatacenters(Network network, WanLink line, Cluster primary, Cluster secondary, Deque<Closeable> parts) {
        this.network = network;
        this.line = line;
        this.primary = primary;
        this.secondary = secondary;
        this.parts = parts;
    }

    /** Returns the reason this machine cannot run two sites, or an empty string if it can. */
    public static String rejection(Path directory) throws IOException {
        String rejection = Network.rejection();
        return rejection.isEmpty() ? WanLink.rejection(directory) : rejection;
    }

    /**
     * Starts both datacenters and waits until each accepts writes and can forward requests to the other.
     *
     * @param servers the number of servers per datacenter
     * @param seed the seed for packet loss
     */
    public static TwoDatacenters start(int servers, Path directory, long seed) throws IOException {
        Deque<Closeable> parts = new ArrayDeque<>();
        try {
            Network network = Network.create();
            parts.push(network);
            Path program = WanLink.compile(directory).orElseThrow();
            WanLink line = network.createWanLink(program, 1, 2, seed);
            parts.push(line);
            Cluster primary = Cluster.start(layout(servers, "dc1", List.of()), directory.resolve("dc1"), network, 1);
            parts.push(primary);
            List<String> known =
                    primary.servers().stream().map(ServerProcess::address).toList();
            Cluster secondary = Cluster.start(layout(servers, "dc2", known), directory.resolve("dc2"), network, 2);
            parts.push(secondary);
            TwoDatacenters sites = new TwoDatacenters(network, line, primary, secondary, parts);
            sites.awaitReconnected(MEET_LIMIT);
            sites.requireDelay();
            return sites;
        } catch (IOException | RuntimeException failure) {
            closeAll(parts);
            throw failure;
        }
    }

    private static Layout layout(int servers, String datacenter, List<String> known) {
        String join = known.stream().map(address -> '"' + address + '"').collect(Collectors.joining(", "));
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
        for (WanMembers others : List.of(ofSecondary(), ofPrimary())) {
            for (int probe = 0; probe < PROBES; probe++) {
                Duration time = others.responseTime();
                if (time.compareTo(WanLink.ONE_WAY.multipliedBy(2)) < 0) {
                    throw new IllegalStateException(others.datacenter() + " answered within " + time);
                }
            }
        }
    }

    private WanMembers ofSecondary() {
        return new WanMembers(primary, "dc2");
    }

    private WanMembers ofPrimary() {
        return new WanMembers(secondary, "dc1");
    }

    public Cluster primary() {
        return primary;
    }

    public Cluster secondary() {
        return secondary;
    }

    /** Returns the fraction of packets that the link has dropped so far, from 0 to 1. */
    public double lost() throws IOException {
        WanLink.Packets packets = line.packets();
        return 1 - (double) packets.out() / packets.in();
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
        Awaitility.await("every server notices that the line is cut")
                .atMost(limit)
                .until(() -> ofSecondary().areLost() && ofPrimary().areLost());
    }

    /** Waits until every server sees all servers of the other datacenter as alive and can forward requests there. */
    public void awaitReconnected(Duration limit) {
        Awaitility.await("every server reaches the other datacenter")
                .atMost(limit)
                .until(() -> ofSecondary().areReached() && ofPrimary().areReached());
    }

    private static void closeAll(Deque<Closeable> parts) throws IOException {
        while (!parts.isEmpty()) {
            parts.pop().close();
        }
    }

    @Override
    public void close() throws IOException {
        closeAll(parts);
    }
}
