package dev.praetor.client;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * A client for a Praetor or Consul cluster.
 *
 * {@snippet lang = java :
 * try (PraetorClient client = PraetorClient.create()) {
 *     client.keys().put("app/color", "blue");
 *     System.out.println(client.keys().get("app/color").orElse("grey"));
 * }
 * }
 *
 * <p>An application needs only one client. Thread-safe. Closing it closes every watch, registration and lock created
 * with it. Its methods block; call them on virtual threads or through {@link #async}.
 */
public interface PraetorClient extends AutoCloseable {

    /**
     * Creates a client from the environment variables that the CLI reads: {@code CONSUL_HTTP_ADDR} (default
     * 127.0.0.1:8500), {@code CONSUL_HTTP_TOKEN_FILE}, {@code CONSUL_HTTP_TOKEN}, {@code CONSUL_HTTP_AUTH},
     * {@code CONSUL_HTTP_SSL}, {@code CONSUL_HTTP_SSL_VERIFY}, {@code CONSUL_CACERT}, {@code CONSUL_CAPATH},
     * {@code CONSUL_CLIENT_CERT}, {@code CONSUL_CLIENT_KEY} and {@code CONSUL_TLS_SERVER_NAME}. The agent does not have
     * to be running yet.
     *
     * <p>The system property {@code praetor.addresses} overrides {@code CONSUL_HTTP_ADDR}. Both take a comma-separated
     * list. The test library sets the property to the address of the test server.
     *
     * @return the client
     * @throws IllegalArgumentException if a variable is invalid or names an unusable file
     */
    static PraetorClient create() {
        return builder().build();
    }

    /**
     * Returns a builder with the same defaults as {@link #create}.
     *
     * {@snippet lang = java :
     * PraetorClient remote = PraetorClient.builder()
     *         .addresses("https://10.0.0.1:8501", "https://10.0.0.2:8501")
     *         .tls(Path.of("ca.pem"), Path.of("client.pem"), Path.of("client-key.pem"))
     *         .token(System.getenv("APP_TOKEN"))
     *         .build();
     * }
     *
     * @return a new builder
     */
    static Builder builder() {
        return ServiceLoader.load(Builder.class, Builder.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "The client's implementation was not found. If you repackage its jar, keep"
                                + " META-INF/services."));
    }

    /**
     * Returns the API for reading, writing and watching keys.
     *
     * @return the key/value API
     */
    Keys keys();

    /**
     * Returns the API for service registration and discovery.
     *
     * @return the services API
     */
    Services services();

    /**
     * Returns the API for binding the keys under a prefix to records.
     *
     * @param prefix the key prefix, such as {@code myapp/config}
     * @return the configuration
     */
    Configuration configuration(String prefix);

    /**
     * Returns the API for locks and leader election.
     *
     * @return the locks API
     */
    Locks locks();

    /**
     * Returns the API for listing nodes and putting them into maintenance mode.
     *
     * @return the nodes API
     */
    Nodes nodes();

    /**
     * Returns the API for firing and receiving user events.
     *
     * @return the events API
     */
    Events events();

    /**
     * Returns the API for creating and executing prepared queries.
     *
     * @return the prepared query API
     */
    PreparedQueries queries();

    /**
     * Returns the API for reading and writing config entries.
     *
     * @return the config entry API
     */
    ConfigEntries configEntries();

    /**
     * Returns the API for managing ACL tokens and policies.
     *
     * @return the ACL API
     */
    Acl acl();

    /**
     * Sends a request without a body to any endpoint of the HTTP API.
     *
     * @param method the HTTP method, such as {@code GET}
     * @param path the encoded path and query, such as {@code /v1/agent/members?wan}
     * @return the response, whatever its status, except a denial because no server could resolve the token
     * @see #request(String, String, byte[])
     */
    default RawResponse request(String method, String path) {
        return request(method, path, new byte[0]);
    }

    /**
     * Sends a request with a text body to any endpoint of the HTTP API.
     *
     * @param method the HTTP method, such as {@code GET}
     * @param path the encoded path and query, such as {@code /v1/agent/members?wan}
     * @param body the body, usually JSON
     * @return the response, whatever its status, except a denial because no server could resolve the token
     * @see #request(String, String, byte[])
     */
    default RawResponse request(String method, String path, String body) {
        return request(method, path, body.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Sends a request to any endpoint of the HTTP API, with this client's token, datacenter, timeout and failover. Only
     * a GET is repeated if its response is lost.
     *
     * @param method the HTTP method, such as {@code GET}
     * @param path the encoded path and query, such as {@code /v1/agent/members?wan}
     * @param body the body
     * @return the response, whatever its status, except a denial because no server could resolve the token
     * @throws PraetorException if there is no response
     */
    RawResponse request(String method, String path, byte[] body);

    /**
     * Starts a transaction: a group of writes that are applied atomically.
     *
     * @return an empty transaction
     */
    Transaction transaction();

    /**
     * Runs blocking calls asynchronously, on a virtual thread if the JVM supports them.
     *
     * {@snippet lang = java :
     * CompletableFuture<String> color = client.async(() -> client.keys().get("app/color").orElse("blue"));
     * color.thenAccept(System.out::println);
     * }
     *
     * @param <T> the result type
     * @param calls the code to run; it may make any number of calls to this client
     * @return the result; cancelling it interrupts the calls and closes their connection
     */
    <T> CompletableFuture<T> async(Supplier<? extends T> calls);

    /**
     * Returns a view of this client that sends its requests to another datacenter.
     *
     * {@snippet lang = java :
     * String color = client.datacenter("dc2").keys().get("app/color").orElse("grey");
     * }
     *
     * @param name the datacenter name, such as {@code dc2}
     * @return the view; it is closed together with this client and needs no closing of its own
     */
    PraetorClient datacenter(String name);

    /**
     * Returns a view of this client whose reads, watches and balancers any server may serve. This spreads the load and
     * works without a leader, but results may be out of date.
     *
     * {@snippet lang = java :
     * Balancer orders = client.stale().services().balancer("orders", Balancing.ROUND_ROBIN);
     * }
     *
     * @return the view; it is closed together with this client and needs no closing of its own
     */
    PraetorClient stale();

    /**
     * Returns a read-only view of the keys, services, nodes and config entries as they were at a past time. Its writes
     * and watches throw an {@link IllegalStateException}. Its reads throw a {@link RefusedException} if the servers
     * have no history of that time.
     *
     * {@snippet lang = java :
     * List<Instance> earlier = client.at(Instant.now().minusSeconds(600)).services().instances("web");
     * }
     *
     * @param time the time, by the servers' clock
     * @return the view; it is closed together with this client and needs no closing of its own
     */
    PraetorClient at(Instant time);

    /**
     * Returns the API for listing, following and undoing changes.
     *
     * @return the history API
     */
    History history();

    /**
     * Checks the connection to the cluster. Returns within one second and never throws.
     *
     * {@snippet lang = java :
     * if (client.status().silence().toMinutes() >= 10) {
     *     System.err.println("working from old data");
     * }
     * }
     *
     * @return the current status
     */
    Status status();

    /** Releases this client's locks, deregisters its services, closes its watches and aborts pending calls. */
    @Override
    void close();

    /**
     * The state of the client's connection to the cluster.
     *
     * @param reachable whether an agent responded
     * @param address the agent that responded last, or the first configured address
     * @param leader the address of the Raft leader, or an empty string if it is unknown
     * @param silence how long all agents have been unreachable; zero while an agent responds
     */
    record Status(boolean reachable, String address, String leader, Duration silence) {}

    /** A builder of {@link PraetorClient} instances. Not thread-safe. */
    interface Builder {

        /**
         * Sets the agent addresses. The client uses the first agent that responds and fails over to the others.
         *
         * @param urls the addresses, such as {@code https://10.0.0.1:8501} or {@code unix:///run/praetor/http.sock}
         * @return this builder
         */
        Builder addresses(String... urls);

        /**
         * Sets the ACL token to send with each request.
         *
         * @param token the token's secret ID, or an empty string for no token
         * @return this builder
         */
        Builder token(String token);

        /**
         * Sets an ACL token that can be rotated. The supplier is called again whenever a request is denied.
         *
         * @param token supplies the current secret ID; it may block, for example to read a file
         * @return this builder
         */
        Builder token(Supplier<String> token);

        /**
         * Reads the ACL token from a file, and again whenever a request is denied.
         *
         * @param file a file that contains the secret ID
         * @return this builder
         */
        Builder tokenFile(Path file);

        /**
         * Gets the ACL token from an auth method. The client logs in before its first request, logs in again when the
         * token expires or is deleted, and logs out when it is closed.
         *
         * @param authMethod the name of the auth method
         * @param bearerToken supplies the credential, such as a JWT, for each login; it may block
         * @return this builder
         */
        Builder login(String authMethod, Supplier<String> bearerToken);

        /**
         * Sets the TLS context for {@code https} addresses.
         *
         * @param context the context, with the trusted CAs and any client certificate
         * @return this builder
         */
        Builder tls(SSLContext context);

        /**
         * Sets the trusted CAs for {@code https} addresses. The client presents no certificate.
         *
         * @param cas a PEM file with the CA certificates
         * @return this builder
         */
        Builder tls(Path cas);

        /**
         * Sets the trusted CAs and the client certificate for {@code https} addresses (mutual TLS).
         *
         * @param cas a PEM file with the CA certificates
         * @param certificate a PEM file with the client certificate and any intermediate certificates
         * @param key a PEM file with the unencrypted private key
         * @return this builder
         */
        Builder tls(Path cas, Path certificate, Path key);

        /**
         * Sets the name that the agent's certificate must contain. The default is the host of its address. Cannot be
         * combined with {@link #tls(SSLContext)}.
         *
         * @param name the name, such as {@code server.dc1.consul}
         * @return this builder
         */
        Builder tlsServerName(String name);

        /**
         * Sets the timeout of a single call. The default is 5 seconds.
         *
         * @param timeout the timeout
         * @return this builder
         */
        Builder timeout(Duration timeout);

        /**
         * Caches the values of watches on disk, so that the application can start while no agent is reachable.
         *
         * @param directory a directory used only by this application; the cache file is readable only by its owner
         * @return this builder
         */
        Builder lastKnown(Path directory);

        /**
         * Sets the executor that calls listeners. By default all listeners share one thread.
         *
         * @param executor runs one task for each listener with a pending notification
         * @return this builder
         */
        Builder listeners(Executor executor);

        /**
         * Sets the listener for request, watch and lock metrics.
         *
         * @param metrics the listener
         * @return this builder
         */
        Builder metrics(Metrics metrics);

        /**
         * Builds the client. No agent has to be running yet.
         *
         * @return the client
         */
        PraetorClient build();
    }
}
