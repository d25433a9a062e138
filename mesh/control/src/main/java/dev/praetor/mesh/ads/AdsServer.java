package dev.praetor.mesh.ads;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.task.Tasks;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.grpc.BidiStreamHandler;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.mesh.source.Environment;
import dev.praetor.mesh.source.Grants;
import dev.praetor.mesh.source.Graphs;
import dev.praetor.model.connect.ProxyStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves {@code DeltaAggregatedResources} and reports the status of its streams. Thread-safe. */
public final class AdsServer implements BidiStreamHandler {

    /** How often idle streams resolve their tokens, to notice those that expired or changed. */
    private static final Duration REAUTHORIZE_INTERVAL = Duration.ofSeconds(5);

    private static final Duration BALANCE_INTERVAL = Duration.ofSeconds(10);

    private final AdsStream.Context context;
    private final Executor pool;
    private final Metrics metrics;
    private final Set<AdsStream> streams = ConcurrentHashMap.newKeySet();

    /**
     * Creates a server that runs until the agent's timers are closed.
     *
     * @param pool computes the resources
     * @param updatesPerSecond the current limit on updates across all streams; zero or less for none
     */
    @SuppressWarnings("ReferenceEquality") // The constant is a sentinel.
    public AdsServer(Environment agent, Executor pool, DoubleSupplier updatesPerSecond, Metrics metrics) {
        this.pool = pool;
        this.metrics = metrics;
        context = new AdsStream.Context(
                agent,
                new Graphs(agent, pool),
                new IdleFeeds(),
                new NameBudget(HeapShare.XDS_NAMES.bytes(), HeapShare.PENDING_XDS_NAMES.bytes()),
                new DeniedProxies(),
                new UpdateLimiter(updatesPerSecond, agent.clock(), agent.timers()),
                metrics.sample("xds.server.streamStart"),
                metrics.counter("xds.server.rejected"));
        metrics.collector(this::collect);
        if (agent.grants() != Grants.UNLIMITED) {
            reauthorizeAll();
        }
    }

    /** Returns a pool that leaves half of the processors to Raft and requests. Its threads end when they are idle. */
    public static Executor newPool() {
        int threads = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 8);
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("xds-", 1).factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public Consumer<byte[]> begin(Request opening, Responder responder) {
        AdsStream stream = new AdsStream(context, opening, responder);
        streams.add(stream);
        responder.onClosed(() -> {
            streams.remove(stream);
            stream.close();
        });
        return stream::receive;
    }

    /** Stops reading the inputs of proxies that have no stream, now and from now on. Idempotent. */
    public void releaseIdleProxies() {
        context.idleFeeds().close();
    }

    /** Starts moving streams above this server's share to other servers. New streams are never rejected. */
    public void balance(Supplier<Fleet> fleet) {
        context.agent().timers().schedule(BALANCE_INTERVAL, () -> {
            balance(fleet);
            pool.execute(() -> Tasks.run("xds_balance", () -> drainExcess(fleet)));
        });
    }

    private void drainExcess(Supplier<Fleet> fleet) {
        List<AdsStream> movable = streams.stream().filter(AdsStream::isMovable).toList();
        if (movable.isEmpty()) {
            return;
        }
        Fleet current = fleet.get();
        metrics.gauge("xds.server.idealStreamsMax").set(current.share());
        for (AdsStream stream : movable.subList(0, current.toMove(movable.size()))) {
            stream.drain();
            metrics.counter("xds.server.streamDrained").increment();
        }
    }

    private void reauthorizeAll() {
        context.agent().timers().schedule(REAUTHORIZE_INTERVAL, this::reauthorizeAll);
        streams.forEach(stream -> Tasks.run("xds_reauthorize", stream::reauthorize));
    }

    /** Returns the status of every stream whose proxy has identified itself. */
    public List<ProxyStatus> connected() {
        return streams.stream()
                .flatMap(stream -> Stream.ofNullable(stream.status()))
                .toList();
    }

    /** Returns the proxies whose token was rejected recently, unless another stream of theirs is authorized. */
    public List<ProxyStatus> denied() {
        Set<ProxyKey> served = connected().stream()
                .filter(status -> !status.service().isEmpty())
                .map(status -> new ProxyKey(status.node(), status.proxyId()))
                .collect(Collectors.toSet());
        return context.denied().list(context.agent().clock().nanoTime()).stream()
                .filter(status -> !served.contains(new ProxyKey(status.node(), status.proxyId())))
                .toList();
    }

    private void collect() {
        metrics.gauge("xds.server.denied").set(denied().size());
        metrics.gauge("xds.server.streams", new Label("version", "v3")).set(streams.size());
        metrics.gauge("xds.server.streamsUnauthenticated").set((double)
                streams.stream().filter(stream -> !stream.hasToken()).count());
        Map<String, Long> counts =
                connected().stream().collect(Collectors.groupingBy(ProxyStatus::state, Collectors.counting()));
        for (String state : ProxyStatus.STATES) {
            if (!state.equals(ProxyStatus.DISCONNECTED)) {
                metrics.gauge("xds.server.proxies", new Label("state", state))
                        .set(counts.getOrDefault(state, 0L).doubleValue());
            }
        }
    }
}
