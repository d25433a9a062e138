package dev.praetor.testing;

import dev.praetor.client.PraetorClient;
import java.net.URI;
import java.time.Duration;

/**
 * A Praetor server for tests. It needs no binary, container or data directory, and listens on a free port of 127.0.0.1.
 *
 * <p>{@link PraetorTest} provides a server to a test class. For custom settings, declare the server in a field:
 *
 * {@snippet lang = java :
 * @RegisterExtension
 * static PraetorServer server = PraetorServer.create().withConsulCommand("kv put app/color blue");
 * }
 *
 * <p>In a static field, the server lives as long as the class and is reset before each test to the state it had before
 * the first test. In an instance field, it lives for one test. Without JUnit, the caller must close it. The server
 * starts on first use. Thread-safe.
 */
public final class PraetorServer extends ServersInField {

    /** Consul's HTTP port, which container-based tests pass to {@link #getMappedPort}. */
    private static final int CONSUL_PORT = 8500;

    private final TestClock clock;

    private PraetorServer(Servers servers) {
        super(servers);
        this.clock = new TestClock(servers);
    }

    /**
     * Creates a server that starts on first use.
     *
     * @return the new server
     */
    public static PraetorServer create() {
        return new PraetorServer(new Servers(1));
    }

    /**
     * Adds agent configuration.
     *
     * @param fragment the configuration in HCL or JSON, as in an agent's config file
     * @return this server
     */
    public PraetorServer withConfiguration(String fragment) {
        servers.configure(fragment);
        return this;
    }

    /**
     * Adds a CLI command to run at startup. Its changes are visible in every test.
     *
     * @param command the command without the binary's name, such as {@code kv put a 1}
     * @return this server
     */
    public PraetorServer withConsulCommand(String command) {
        servers.command(command);
        return this;
    }

    /**
     * Enables ACLs with a default policy of deny.
     *
     * @param managementToken the secret ID of the management token, a UUID; {@link #client} uses it
     * @return this server
     */
    public PraetorServer withAccessControl(String managementToken) {
        servers.guard(managementToken);
        return this;
    }

    /**
     * Starts the server unless it is already running.
     *
     * @return this server
     */
    public PraetorServer start() {
        servers.start();
        return this;
    }

    /**
     * Returns the base URI of the HTTP API.
     *
     * @return the URI, such as {@code http://127.0.0.1:40123}
     */
    public URI uri() {
        return servers.uri(0);
    }

    /**
     * Returns the host of the HTTP API.
     *
     * @return {@code 127.0.0.1}
     */
    public String getHost() {
        return uri().getHost();
    }

    /**
     * Returns the port of the HTTP API.
     *
     * @return the port, chosen at startup
     */
    public int getHttpPort() {
        return servers.port(0);
    }

    /**
     * Returns the port of the HTTP API, for tests migrated from Testcontainers.
     *
     * @param port the container port, which must be 8500
     * @return the same port as {@link #getHttpPort}
     */
    public int getMappedPort(int port) {
        if (port != CONSUL_PORT) {
            throw new IllegalArgumentException(
                    "the test server maps only the HTTP port " + CONSUL_PORT + ", got " + port);
        }
        return getHttpPort();
    }

    /**
     * Returns a client connected to this server.
     *
     * @return the same client on every call; it is closed with the server
     */
    public PraetorClient client() {
        return servers.client(0);
    }

    /**
     * Returns the server's clock, which a test can advance.
     *
     * @return the clock
     */
    public TestClock clock() {
        return clock;
    }

    /**
     * Registers a healthy service instance with a TTL check that is never renewed.
     *
     * @param service the service name
     * @param port the instance's port on 127.0.0.1
     * @param ttl the TTL, measured by the {@link #clock}, after which the instance turns critical
     */
    public void register(String service, int port, Duration ttl) {
        servers.register(service, port, ttl);
    }

    /**
     * Runs a CLI command against this server.
     *
     * @param command the command without the binary's name, such as {@code kv get a}
     * @return the command's output
     * @throws IllegalArgumentException if the command fails; the message includes its output
     */
    public String run(String command) {
        return servers.run(command);
    }

    /**
     * Restores the state that the server had before the first test of the class, or after startup if there is no such
     * test. Clients see the reset as an ordinary change.
     */
    public void reset() {
        servers.reset();
    }

    /**
     * Returns the server's log.
     *
     * @return the most recent lines
     */
    public String log() {
        return servers.log();
    }
}
