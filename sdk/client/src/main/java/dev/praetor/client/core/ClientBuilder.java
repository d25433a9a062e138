package dev.praetor.client.core;

import dev.praetor.client.Metrics;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.admin.Login;
import dev.praetor.client.configuration.ValueCache;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.context.OpenResources;
import dev.praetor.client.http.Address;
import dev.praetor.client.http.Addresses;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Calls;
import dev.praetor.client.http.Exchanges;
import dev.praetor.client.http.MetricsReporter;
import dev.praetor.client.http.Reachability;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.http.Token;
import dev.praetor.client.http.Transport;
import dev.praetor.client.http.TransportSettings;
import dev.praetor.client.http.Transports;
import dev.praetor.client.time.ClientThread;
import dev.praetor.client.time.DaemonThreadFactory;
import dev.praetor.client.time.RealThread;
import dev.praetor.client.time.Workers;
import dev.praetor.client.tls.PemFiles;
import dev.praetor.client.tls.TlsSettings;
import dev.praetor.client.watch.LastKnown;
import dev.praetor.client.watch.WatchLoops;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Collects a client's settings and wires up its components. Not thread-safe. */
public final class ClientBuilder implements PraetorClient.Builder {

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

    private final Environment environment;
    private List<Address> addresses = List.of();
    private Supplier<String> token;

    /** If set, {@link #token} supplies the bearer token for this auth method. */
    private @Nullable String authMethod;

    private @Nullable SSLContext tls;

    /** The files that {@link #tls} was loaded from, if any. */
    private @Nullable TlsSettings pemFiles;

    private String serverName = "";
    private Duration limit = Duration.ofSeconds(5);
    private @Nullable Path lastKnown;
    private @Nullable Executor listeners;
    private MetricsReporter metrics = MetricsReporter.NONE;

    /** Takes the defaults from the process's environment and system properties. */
    public ClientBuilder() {
        this(new Environment(System.getenv(), System.getProperty(Environment.ADDRESSES, "")));
    }

    /** Takes the defaults from the given environment variables. A variable that a setter overrides is never read. */
    public ClientBuilder(Map<String, String> variables) {
        this(new Environment(variables, ""));
    }

    private ClientBuilder(Environment environment) {
        this.environment = environment;
        token = environment::token;
    }

    @Override
    public ClientBuilder addresses(String... urls) {
        if (urls.length == 0) {
            throw new IllegalArgumentException("At least one address is required, such as http://127.0.0.1:8500.");
        }
        addresses = Arrays.stream(urls).map(Address::parse).toList();
        return this;
    }

    @Override
    public ClientBuilder token(String secret) {
        // A null token usually comes from an unset environment variable.
        Objects.requireNonNull(secret, "The token is null. Use an empty string for no token.");
        return token(() -> secret);
    }

    @Override
    public ClientBuilder token(Supplier<String> source) {
        token = source;
        authMethod = null;
        return this;
    }

    @Override
    public ClientBuilder tokenFile(Path file) {
        return token(() -> Environment.readToken(file));
    }

    @Override
    public ClientBuilder login(String method, Supplier<String> bearerToken) {
        token = bearerToken;
        authMethod = method;
        return this;
    }

    @Override
    public ClientBuilder tls(SSLContext context) {
        tls = context;
        pemFiles = null;
        return this;
    }

    @Override
    public ClientBuilder tls(Path cas) {
        return tls(new TlsSettings(List.of(cas), null, null, "", true));
    }

    @Override
    public ClientBuilder tls(Path cas, Path certificate, Path key) {
        return tls(new TlsSettings(List.of(cas), certificate, key, "", true));
    }

    private ClientBuilder tls(TlsSettings files) {
        tls = files.load();
        pemFiles = files;
        return this;
    }

    @Override
    public ClientBuilder tlsServerName(String name) {
        serverName = name;
        return this;
    }

    @Override
    public ClientBuilder metrics(Metrics listener) {
        metrics = new MetricsReporter(listener);
        return this;
    }

    @Override
    public ClientBuilder timeout(Duration callTimeout) {
        if (callTimeout.isNegative() || callTimeout.isZero()) {
            throw new IllegalArgumentException("The timeout must be positive, got " + callTimeout + ".");
        }
        limit = callTimeout;
        return this;
    }

    @Override
    public ClientBuilder lastKnown(Path directory) {
        lastKnown = directory;
        return this;
    }

    @Override
    public ClientBuilder listeners(Executor executor) {
        listeners = executor;
        return this;
    }

    @Override
    public PraetorClient build() {
        RealThread thread = new RealThread();
        return build(thread, thread::close);
    }

    /**
     * Builds the client on the given thread and clock.
     *
     * @param stopThread called once the client is closed and no longer needs the thread
     */
    public PraetorClient build(ClientThread thread, Runnable stopThread) {
        Addresses targets = new Addresses(addresses.isEmpty() ? environment.addresses() : addresses);
        TransportSettings settings = transportSettings(targets);
        ExecutorService workers = Workers.start();
        String method = authMethod;
        // Reading the token may fail, so it comes before the transport starts its threads.
        Token initial = new Token(method == null ? token : () -> "", workers);
        Transport transport = new Transports(settings, workers);
        Exchanges direct = new Exchanges(thread, transport, initial, metrics);
        Exchanges exchanges = direct;
        if (method != null) {
            Calls anonymous = new Calls(new Agents(thread, direct, targets, new Reachability(thread), limit));
            exchanges = new Exchanges(
                    thread, transport, Token.ofLogin(new Login(anonymous, method, token), workers), metrics);
        }
        Agents agents = new Agents(thread, exchanges, targets, new Reachability(thread), limit);
        LastKnown known = new LastKnown(lastKnown, thread, workers, InstantSource.system());
        WatchLoops loops = new WatchLoops(agents, known, new Random());
        Executor listenerExecutor = listeners == null ? newListenerExecutor() : listeners;
        OpenResources resources = new OpenResources();
        Cluster cluster =
                new Cluster(agents, new Calls(agents), loops, listenerExecutor, workers, resources, "", false, "");
        return new ConnectedClient(cluster, new ValueCache(), new ConcurrentHashMap<>(), () -> {
            resources.release(RELEASE_TIMEOUT);
            loops.close();
            logOut(agents);
            agents.exchanges().close();
            direct.close();
            // The thread's remaining tasks may still need a worker, for example to renew the token.
            thread.execute(() -> {
                stopThread.run();
                workers.shutdownNow();
            });
        });
    }

    /** Deletes the token of a login. If that fails, the token remains until it expires. */
    private static void logOut(Agents agents) {
        if (agents.exchanges().token().endLogin()) {
            new Calls(agents)
                    .begin(new Request("POST", "/v1/acl/logout", new byte[0]), RetryPolicy.NEVER)
                    .handle((response, failure) -> true)
                    .completeOnTimeout(false, RELEASE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private TransportSettings transportSettings(Addresses targets) {
        String authorization = environment.authorization();
        if (!targets.anySecure()) {
            // Loading the JVM's CAs would dominate startup.
            return new TransportSettings(PemFiles.emptyTrustContext(), true, authorization);
        }
        if (tls != null && serverName.isEmpty()) {
            return new TransportSettings(tls, true, authorization);
        }
        if (tls != null && pemFiles == null) {
            throw new IllegalArgumentException("tlsServerName cannot be combined with an SSLContext. Use PEM files.");
        }
        TlsSettings files = pemFiles == null ? environment.tls() : pemFiles;
        TlsSettings effective = serverName.isEmpty() ? files : files.withServerName(serverName);
        return new TransportSettings(
                effective.equals(TlsSettings.DEFAULT) ? null : effective.load(),
                effective.verifiesHost(),
                authorization);
    }

    /** Returns a single-thread executor whose thread exits when idle. */
    private static Executor newListenerExecutor() {
        ThreadPoolExecutor thread = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DaemonThreadFactory("praetor-client-listeners"));
        thread.allowCoreThreadTimeOut(true);
        return thread;
    }
}
