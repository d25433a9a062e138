package dev.praetor.client.core;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.http.Address;
import dev.praetor.client.http.Addresses;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Calls;
import dev.praetor.client.http.Exchanges;
import dev.praetor.client.http.Reachability;
import dev.praetor.client.http.Token;
import dev.praetor.client.http.Transports;
import dev.praetor.client.time.ClientThread;
import dev.praetor.client.time.DaemonThreadFactory;
import dev.praetor.client.time.RealThread;
import dev.praetor.client.time.Workers;
import dev.praetor.client.tls.PemFiles;
import dev.praetor.client.watch.LastKnown;
import dev.praetor.client.watch.WatchLoops;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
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

    private List<Address> addresses;
    private Supplier<String> token;
    private @Nullable SSLContext tls;
    private Duration limit = Duration.ofSeconds(5);
    private @Nullable Path lastKnown;
    private @Nullable Executor listeners;

    /** Takes the defaults from the environment. */
    public ClientBuilder() {
        addresses = List.of(Address.parse(environment("CONSUL_HTTP_ADDR", "127.0.0.1:8500")));
        token = () -> environment("CONSUL_HTTP_TOKEN", "");
    }

    private static String environment(String name, String otherwise) {
        String value = System.getenv(name);
        return value == null || value.isEmpty() ? otherwise : value;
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
        return this;
    }

    @Override
    public ClientBuilder tls(SSLContext context) {
        tls = context;
        return this;
    }

    @Override
    public ClientBuilder tls(Path authorities) {
        return tls(PemFiles.context(authorities));
    }

    @Override
    public ClientBuilder tls(Path authorities, Path certificate, Path key) {
        return tls(PemFiles.context(authorities, certificate, key));
    }

    @Override
    public ClientBuilder timeout(Duration ofOneCall) {
        if (ofOneCall.isNegative() || ofOneCall.isZero()) {
            throw new IllegalArgumentException("The timeout must be positive, got " + ofOneCall + ".");
        }
        limit = ofOneCall;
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
     * @param endOfThread called once the client is closed and no longer needs the thread
     */
    public PraetorClient build(ClientThread thread, Runnable endOfThread) {
        ExecutorService workers = Workers.start();
        Exchanges exchanges = new Exchanges(thread, new Transports(tlsOrNone(), workers), new Token(token, workers));
        Agents agents = new Agents(thread, exchanges, new Addresses(addresses), new Reachability(thread), limit);
        LastKnown known = new LastKnown(lastKnown, thread, workers, InstantSource.system());
        WatchLoops loops = new WatchLoops(agents, known, new Random());
        Executor listenerExecutor = listeners == null ? oneThread() : listeners;
        OpenResources belongings = new OpenResources();
        Cluster cluster = new Cluster(agents, new Calls(agents), loops, listenerExecutor, workers, belongings, "");
        return new ConnectedClient(cluster, () -> {
            belongings.giveBack(RELEASE_TIMEOUT);
            loops.close();
            exchanges.close();
            workers.shutdownNow();
            thread.execute(endOfThread);
        });
    }

    /**
     * Uses an empty trust store if no address is {@code https}, because loading the JVM's CAs would dominate startup.
     */
    private @Nullable SSLContext tlsOrNone() {
        boolean needed = addresses.stream().anyMatch(Address::isSecure);
        return tls == null && !needed ? PemFiles.trustingNobody() : tls;
    }

    /** Returns a single-thread executor whose thread exits when idle. */
    private static Executor oneThread() {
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
