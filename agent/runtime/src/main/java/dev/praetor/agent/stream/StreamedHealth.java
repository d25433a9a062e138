package dev.praetor.agent.stream;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.LostIndexCheck;
import dev.praetor.protocol.MethodRouter.Handler;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.server.endpoint.health.HealthServiceNodes.Matching;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves blocking and cached health queries from views, one per service and token ({@code use_streaming_backend}).
 * Other queries pass through, as do these if no stream is possible. Thread-safe.
 */
final class StreamedHealth implements Handler<ServiceSpecificRequest, IndexedCheckServiceNodes>, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent.client");

    /** The maximum number of concurrent views. */
    private static final int MAX_VIEWS = 8192;

    /** The idle timeout of a view. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /** How long a non-blocking query waits for a stream's first snapshot. */
    private static final Duration FIRST_SNAPSHOT_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration MIN_WAIT = Duration.ofMillis(10);
    private static final int JITTER_FRACTION = 16;

    private final Handler<ServiceSpecificRequest, IndexedCheckServiceNodes> delegate;
    private final HealthView.Context context;
    private final QueryTimes times;
    private final ConcurrentMap<ViewKey, HealthView> views = new ConcurrentHashMap<>();
    private final Predicate<ServiceSpecificRequest> inScope;
    private final Semaphore remoteSlots;
    private volatile boolean closed;
    private volatile BiConsumer<ViewKey, KnownInstances> listener = (_, _) -> {};

    /**
     * Opens no stream until a query needs one.
     *
     * @param delegate handles the calls that no view serves
     * @param datacenter this agent's datacenter
     * @param random must be thread-safe
     * @param memory bounds all views together
     */
    StreamedHealth(
            Handler<ServiceSpecificRequest, IndexedCheckServiceNodes> delegate,
            Subscriptions streams,
            Predicate<ServiceSpecificRequest> inScope,
            String datacenter,
            QueryTimes times,
            Timers timers,
            RandomGenerator random,
            HeapPool memory) {
        this.delegate = delegate;
        this.inScope = inScope;
        this.context = new HealthView.Context(
                datacenter, streams, memory, timers, random, new InstancePool(memory), new LoadQueue(timers));
        this.times = times;
        // Views of a silent datacenter never load, and must leave room for local ones.
        remoteSlots = new Semaphore((int) Math.min(MAX_VIEWS, memory.limit() / ViewKey.EMPTY_VIEW_BYTES) / 2);
        scheduleSweep();
    }

    @Override
    public Reply<RpcResponse<IndexedCheckServiceNodes>> call(ServiceSpecificRequest request, Caller caller) {
        return canStream(request) ? read(request, caller) : queueing(delegate).call(request, caller);
    }

    /** Returns a handler in which the first query of a watcher takes its turn with the views that are loading. */
    <R> Handler<ServiceSpecificRequest, R> queueing(Handler<ServiceSpecificRequest, R> next) {
        return (request, caller) -> beginsWatch(request.options()) && inScope.test(request)
                ? context.loads()
                        .submit(
                                ViewKey.of(request, context.datacenter()).datacenter(),
                                () -> next.call(request, caller))
                : next.call(request, caller);
    }

    /** A wait time has no effect without an index, so such a query is the first in a loop of blocking queries. */
    private static boolean beginsWatch(QueryOptions options) {
        return options.minQueryIndex() == 0 && options.maxQueryTime().isPositive();
    }

    /**
     * Returns whether a stream can serve the query (wire-grpc.md section 5.4). Consistent queries must go to the
     * leader.
     */
    private boolean canStream(ServiceSpecificRequest serviceRequest) {
        QueryOptions options = serviceRequest.options();
        // A view does not know how stale its server is.
        return (options.useCache()
                        || (options.minQueryIndex() != 0
                                && !options.maxStaleDuration().isPositive()))
                && !options.requireConsistent()
                && options.minAppliedIndex() == null
                && options.at() == null
                && canFollow(serviceRequest);
    }

    /** Returns whether a view can hold the instances that a query selects from, whatever its consistency mode. */
    boolean canFollow(ServiceSpecificRequest serviceRequest) {
        return isStreamable(serviceRequest) && !closed && inScope.test(serviceRequest);
    }

    /** Returns whether Consul would stream this query if it were blocking or cached. */
    static boolean isStreamable(ServiceSpecificRequest serviceRequest) {
        return !serviceRequest.ingress()
                && !serviceRequest.mergeCentralConfig()
                && !serviceRequest.serviceName().isEmpty()
                && serviceRequest.source().node().isEmpty();
    }

    private Reply<RpcResponse<IndexedCheckServiceNodes>> read(ServiceSpecificRequest serviceRequest, Caller caller) {
        QueryOptions options = serviceRequest.options();
        Matching matching;
        try {
            matching = Matching.of(serviceRequest);
        } catch (RpcException rejected) {
            return Reply.failed(rejected);
        }
        Duration wait = options.minQueryIndex() == 0 ? FIRST_SNAPSHOT_TIMEOUT : times.of(options.maxQueryTime());
        long deadline = System.nanoTime() + wait.toNanos();
        ViewKey key = ViewKey.of(serviceRequest, context.datacenter());
        // Retry once if the view has just ended. If a new view ends too, no server is available.
        for (int attempt = 0; attempt < 2; attempt++) {
            HealthView view = view(key);
            if (view == null || StreamEnds.isLasting(view.endStatus())) {
                break;
            }
            HealthReader reader = new HealthReader(
                    serviceRequest,
                    matching,
                    index -> fallbackQuery(serviceRequest, index, caller, deadline),
                    view::remove);
            if (view.add(reader, jittered(wait))) {
                return LostIndexCheck.during(
                        reader.reply(),
                        context.timers(),
                        () -> view.isBehind(options.minQueryIndex()),
                        () -> readBehindView(view, serviceRequest, caller, deadline));
            }
            remove(key, view);
        }
        return delegate.call(serviceRequest, caller);
    }

    /** Sends a reader's own query to the servers, once the view has an index that the response must reach. */
    private Reply<RpcResponse<IndexedCheckServiceNodes>> readBehindView(
            HealthView view, ServiceSpecificRequest request, Caller caller, long deadline) {
        if (!view.isLive()) {
            return LostIndexCheck.retry();
        }
        return fallbackQuery(request, request.options().minQueryIndex(), caller, deadline)
                .then(found ->
                        view.isBehind(found.value().meta().index() + 1) ? Reply.of(found) : LostIndexCheck.retry());
    }

    /** Adds up to a sixteenth of jitter, as servers do, so that readers do not return together. */
    private Duration jittered(Duration wait) {
        return wait.plusNanos((long) (context.random().nextDouble() * wait.toNanos() / JITTER_FRACTION));
    }

    /** Returns the view of a subject, or {@code null} if there is none and no room for it. */
    @Nullable
    HealthView view(ViewKey key) {
        HealthView existing = views.get(key);
        if (existing != null) {
            return existing;
        }
        if (views.size() >= MAX_VIEWS || key.hasOverlongName() || !reserve(key)) {
            return null;
        }
        HealthView created = new HealthView(
                context,
                key,
                options -> query(key, _ -> QueryOptionsBuilder.from(options))
                        .map(response -> response.value().meta().index()),
                state -> listener.accept(key, state),
                (view, status) -> ended(key, view, status));
        HealthView other = views.putIfAbsent(key, created);
        if (other != null) {
            release(key);
            return other;
        }
        created.begin();
        return created;
    }

    /** Sets the listener that gets each new state of a view before any reader does. Call this before the first read. */
    void onState(BiConsumer<ViewKey, KnownInstances> stateListener) {
        listener = stateListener;
    }

    /** Reads all instances of a view from a server, with a stale read unless {@code consistency} changes that. */
    Reply<RpcResponse<IndexedCheckServiceNodes>> query(ViewKey key, UnaryOperator<QueryOptionsBuilder> consistency) {
        ServiceSpecificRequest stale = key.query(context.datacenter());
        QueryOptions options =
                consistency.apply(QueryOptionsBuilder.from(stale.options())).build();
        return delegate.call(
                ServiceSpecificRequestBuilder.from(stale).options(options).build(), Caller.SELF);
    }

    /** Returns the memory that all views share. */
    HeapPool memory() {
        return context.memory();
    }

    /** Returns the index of a live view, or 0 if there is none. */
    long indexOf(ViewKey key) {
        HealthView view = views.get(key);
        HealthView.Live live = view == null ? null : view.live();
        return live == null ? 0 : live.state().index();
    }

    boolean isClosed() {
        return closed;
    }

    private boolean reserve(ViewKey key) {
        boolean fits = context.memory().tryReserve(key.bytes());
        if (fits && key.isRemote() && !remoteSlots.tryAcquire()) {
            context.memory().release(key.bytes());
            return false;
        }
        return fits;
    }

    private void release(ViewKey key) {
        context.memory().release(key.bytes());
        remoteSlots.release(key.isRemote() ? 1 : 0);
    }

    private void remove(ViewKey key, HealthView view) {
        if (views.remove(key, view)) {
            release(key);
        }
    }

    private void ended(ViewKey key, HealthView view, Status status) {
        if (!StreamEnds.isLasting(status)) {
            remove(key, view);
            return;
        }
        (status.code() == Code.UNIMPLEMENTED ? LOG.atDebug() : LOG.atWarn())
                .addKeyValue("service", key.service())
                .addKeyValue("reason", status.message())
                .log("cannot stream a service; using blocking queries");
    }

    /** Sends an ordinary query for the reader's remaining time. */
    private Reply<RpcResponse<IndexedCheckServiceNodes>> fallbackQuery(
            ServiceSpecificRequest serviceRequest, @Unsigned long index, Caller caller, long deadline) {
        Duration remaining = Duration.ofNanos(deadline - System.nanoTime());
        QueryOptions options = QueryOptionsBuilder.from(serviceRequest.options())
                .minQueryIndex(index)
                .maxQueryTime(remaining.compareTo(MIN_WAIT) < 0 ? MIN_WAIT : remaining)
                .build();
        return delegate.call(
                ServiceSpecificRequestBuilder.from(serviceRequest)
                        .options(options)
                        .build(),
                caller);
    }

    private void scheduleSweep() {
        context.timers().schedule(IDLE_TIMEOUT.dividedBy(2), this::sweep);
    }

    private void sweep() {
        if (closed) {
            return;
        }
        scheduleSweep();
        long since = System.nanoTime() - IDLE_TIMEOUT.toNanos();
        views.forEach((key, view) -> Tasks.run("stream_sweep", () -> {
            if (view.closeIfUnusedSince(since)) {
                remove(key, view);
            }
        }));
    }

    /** Ends all streams. Waiting readers fall back to ordinary queries. Idempotent. */
    @Override
    public void close() {
        closed = true;
        views.forEach((key, view) -> {
            view.close();
            remove(key, view);
        });
        context.streams().close();
    }
}
