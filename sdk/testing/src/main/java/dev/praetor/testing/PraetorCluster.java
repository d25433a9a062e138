package dev.praetor.testing;

import dev.praetor.client.PraetorClient;
import java.net.URI;

/**
 * A cluster of Praetor servers in one datacenter, for testing how an application behaves when servers fail. Servers are
 * numbered from 0.
 *
 * {@snippet lang = java :
 * @RegisterExtension
 * static PraetorCluster cluster = PraetorCluster.of(3);
 *
 * @Test
 * void survivesLeaderLoss() {
 *     cluster.isolate(0);
 *     cluster.clock().advance(Duration.ofSeconds(2));
 *     cluster.client(1).keys().put("a", "1");
 * }
 * }
 *
 * <p>In a field of a test class, a cluster has the same lifecycle as a {@link PraetorServer}. Thread-safe.
 */
public final class PraetorCluster extends ServersInField {

    private final TestClock clock;

    private PraetorCluster(Servers servers) {
        super(servers);
        this.clock = new TestClock(servers);
    }

    /**
     * Creates a cluster that starts on first use.
     *
     * @param servers the number of servers, from 1 to 7
     * @return the new cluster
     */
    public static PraetorCluster of(int servers) {
        if (servers < 1 || servers > 7) {
            throw new IllegalArgumentException("a cluster must have 1 to 7 servers, got " + servers);
        }
        return new PraetorCluster(new Servers(servers));
    }

    /**
     * Adds agent configuration for all servers.
     *
     * @param fragment the configuration in HCL or JSON, as in an agent's config file
     * @return this cluster
     */
    public PraetorCluster withConfiguration(String fragment) {
        servers.configure(fragment);
        return this;
    }

    /**
     * Returns the base URI of a server's HTTP API.
     *
     * @param server the server number
     * @return the URI, such as {@code http://127.0.0.1:40123}
     */
    public URI uri(int server) {
        return servers.uri(server);
    }

    /**
     * Returns a client connected to one server.
     *
     * @param server the server number
     * @return the same client on every call; it is closed with the cluster
     */
    public PraetorClient client(int server) {
        return servers.client(server);
    }

    /**
     * Returns the clock that all servers share. It also drives leader elections.
     *
     * @return the clock
     */
    public TestClock clock() {
        return clock;
    }

    /**
     * Partitions a server from the other servers. Clients can still reach it.
     *
     * @param server the server number
     */
    public void isolate(int server) {
        servers.uri(server);
        servers.ask("isolate", Integer.toString(server));
    }

    /** Removes all network partitions. */
    public void heal() {
        servers.ask("heal");
    }

    /**
     * Stops a server as if it had crashed. Its port then refuses connections.
     *
     * @param server the server number
     */
    public void stop(int server) {
        servers.uri(server);
        servers.ask("stop", Integer.toString(server));
    }

    /**
     * Restarts a stopped server on its previous port. It recovers its data from the other servers.
     *
     * @param server the server number
     */
    public void start(int server) {
        servers.uri(server);
        servers.ask("start", Integer.toString(server));
    }

    /** Restarts stopped servers, removes partitions, and restores the cluster's initial state. */
    public void reset() {
        servers.reset();
    }
}
