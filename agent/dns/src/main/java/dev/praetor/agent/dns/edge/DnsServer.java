package dev.praetor.agent.dns.edge;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.protocol.Router;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Wires together the agent's DNS server. Created and closed by a single owner; {@link #configure} is thread-safe. */
public final class DnsServer implements AutoCloseable {

    private final String nodeName;
    private final Router router;
    private final Supplier<String> token;
    private final AgentCache cache;
    private final Timers timers;
    private final DnsTelemetry telemetry;
    private final QuerySlots slots = new QuerySlots();
    private final DnsListener listener = new DnsListener();
    private final Upstream upstream = listener.upstream();
    private final SecureRandom random = new SecureRandom();

    @GuardedBy("this")
    private int generation;

    private volatile @Nullable Resolver resolver;
    private volatile @Nullable Function<Supplier<String>, Resolver> resolvers;

    /**
     * Creates a server that is not listening yet.
     *
     * @param token sent with every catalog read; may change at runtime
     */
    public DnsServer(
            DnsSettings settings,
            Router router,
            Supplier<String> token,
            AgentCache cache,
            Metrics metrics,
            String nodeName,
            Clock clock,
            Timers timers) {
        this.nodeName = nodeName;
        this.router = router;
        this.token = token;
        this.cache = cache;
        this.timers = timers;
        telemetry = new DnsTelemetry(metrics, nodeName);
        configure(settings);
        listener.respondWith(
                () -> Objects.requireNonNull(resolver),
                clock,
                telemetry,
                () -> new SplittableRandom(random.nextLong()));
    }

    /** Applies new settings to subsequent queries. */
    public synchronized void configure(DnsSettings settings) {
        generation++;
        int current = generation;
        Recursors recursors = new Recursors(settings, upstream, slots, random);
        Function<Supplier<String>, Resolver> source = with -> new Resolver(
                current,
                settings,
                new CatalogReads(settings, nodeName, router, with, cache, slots, telemetry.staleQueries()),
                recursors,
                timers,
                random);
        resolvers = source;
        resolver = source.apply(token);
    }

    /**
     * Handles a message from another transport.
     *
     * @param tcp whether the TCP size limit applies
     * @param with the token for catalog reads
     * @param callback receives the response, or {@code null} if there is none, on any thread
     */
    public void respond(
            byte[] message, boolean tcp, InetAddress client, String with, Consumer<byte @Nullable []> callback) {
        Supplier<Resolver> source = with.equals(token.get())
                ? () -> Objects.requireNonNull(resolver)
                : () -> Objects.requireNonNull(resolvers).apply(() -> with);
        listener.respond(message, tcp, client, source, response -> {
            if (response == null) {
                callback.accept(null);
                return;
            }
            byte[] bytes = ByteBufUtil.getBytes(response);
            response.release();
            callback.accept(bytes);
        });
    }

    /**
     * Listens on a UDP address.
     *
     * @return the bound address, with the assigned port if 0 was requested
     * @throws IOException if the address cannot be bound
     */
    public InetSocketAddress bindUdp(InetSocketAddress address) throws IOException {
        return listener.bindUdp(address);
    }

    /** As {@link #bindUdp}, for TCP. */
    public InetSocketAddress bindTcp(InetSocketAddress address) throws IOException {
        return listener.bindTcp(address);
    }

    /** Closes all sockets. Idempotent. */
    @Override
    public void close() {
        listener.close();
    }
}
