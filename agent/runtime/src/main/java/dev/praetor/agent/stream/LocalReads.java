package dev.praetor.agent.stream;

import dev.praetor.agent.limit.Calls;
import dev.praetor.base.Lists;
import dev.praetor.base.memory.BoundedCache;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Serves frequent DNS lookups from views, and makes all stale health queries for this datacenter show the agent's own
 * writes, which it observes. Other health queries pass through. Thread-safe.
 */
final class LocalReads implements Calls.Observer {

    /** The maximum number of views for local reads. */
    private static final int MAX_VIEWS = 1024;

    /** The limits for the services without a view whose reads are counted. */
    private static final int MAX_CANDIDATES = 4096;

    private static final int MAX_CANDIDATE_BYTES = 2 << 20;
    private static final int CANDIDATE_BYTES = 256;

    private static final Duration REVIEW_INTERVAL = Duration.ofSeconds(10);

    /** How long a read waits for a result that is as new as the agent knows. A stale read must work without a leader. */
    private static final Duration LEADER_PATIENCE = Duration.ofSeconds(1);

    private final StreamedHealth streams;
    private final String datacenter;
    private final Clock clock;
    private final Timers timers;
    private final Consumer<String> onDenied;
    private final Sample servedReads;
    private final RecentWrites writes = new RecentWrites();
    private final LocalView.Context context;
    private final ConcurrentMap<ViewKey, LocalView> views = new ConcurrentHashMap<>();
    private final ConcurrentMap<ServerStreams.Origin, StreamContact> contacts = new ConcurrentHashMap<>();
    private final BoundedCache<ViewKey, ViewPolicy> candidates =
            new BoundedCache<>(MAX_CANDIDATES, MAX_CANDIDATE_BYTES);

    /**
     * @param streams owns the views, and handles all other queries. Closing it stops this object too
     * @param seen must observe the responses and events of {@code streams}
     * @param onDenied gets the token of a stream that a server has rejected
     */
    LocalReads(
            StreamedHealth streams,
            Function<ServerAddress, Reply<QueryMeta>> probe,
            ClientReads.Context agent,
            SeenIndexes seen,
            Consumer<String> onDenied) {
        this.streams = streams;
        this.datacenter = agent.datacenter();
        this.clock = agent.clock();
        this.timers = agent.timers();
        this.onDenied = onDenied;
        servedReads = agent.metrics().counter("client.local_reads");
        Gauge openViews = agent.metrics().gauge("client.local_views");
        agent.metrics().collector(() -> openViews.set(views.size()));
        context = new LocalView.Context(
                streams,
                origin -> contacts.computeIfAbsent(origin, key -> new StreamContact(key, probe, agent.clock())),
                writes,
                seen);
        timers.schedule(REVIEW_INTERVAL, this::review);
    }

    Reply<RpcResponse<IndexedCheckServiceNodes>> call(ServiceSpecificRequest request, Caller caller) {
        return isPlainStale(request) ? read(request, caller, false) : streams.call(request, caller);
    }

    /** Like {@link #call}, but may serve the read from a view, whose results are exact enough only for DNS. */
    Reply<RpcResponse<IndexedCheckServiceNodes>> callForDns(ServiceSpecificRequest request, Caller caller) {
        return isPlainStale(request) ? read(request, caller, true) : streams.call(request, caller);
    }

    /** Notes a write, so that the next reads show it. */
    @Override
    public <Q> void responded(Method<Q, ?> method, Q request, RpcResponse<?> response) {
        List<WriteTarget> targets = WriteTarget.of(method, request);
        if (!targets.isEmpty() && method.routing().targets(datacenter, request)) {
            // The index of a write that the primary datacenter may have made says nothing about this one.
            long index = targets.contains(WriteTarget.EVERYTHING) ? 0 : response.writeIndex();
            writes.add(targets, index, clock.nanoTime());
        }
    }

    private boolean isPlainStale(ServiceSpecificRequest request) {
        QueryOptions options = request.options();
        return HealthMethods.SERVICE_NODES.routing().targets(datacenter, request)
                && options.allowStale()
                && options.minQueryIndex() == 0
                && !options.requireConsistent()
                && !options.useCache()
                && options.at() == null
                && options.minAppliedIndex() == null;
    }

    private Reply<RpcResponse<IndexedCheckServiceNodes>> read(
            ServiceSpecificRequest request, Caller caller, boolean forDns) {
        long now = clock.nanoTime();
        if (!request.peerName().isEmpty() || !streams.canFollow(request)) {
            return fromServer(request, caller, now);
        }
        ViewKey key = ViewKey.of(request);
        boolean mayBeLocal = forDns && request.options().filter().isEmpty();
        LocalView view = mayBeLocal ? views.get(key) : null;
        RpcResponse<IndexedCheckServiceNodes> response = view == null ? null : view.read(request, now);
        if (response != null) {
            servedReads.increment();
            return Reply.of(response);
        }
        long shown = streams.indexOf(key);
        return fromServer(request, caller, now).then(read -> {
            // Only successful reads count, so an outage or an unknown token opens no stream.
            if (mayBeLocal && view == null) {
                count(key);
            }
            return read.value().meta().index() < shown ? fromLeader(request, caller, read) : Reply.of(read);
        });
    }

    /** RPCs may go to another server than the stream. If that one lags, it would undo what the view has shown. */
    private Reply<RpcResponse<IndexedCheckServiceNodes>> fromLeader(
            ServiceSpecificRequest request, Caller caller, RpcResponse<IndexedCheckServiceNodes> lagging) {
        QueryOptions current =
                QueryOptionsBuilder.from(request.options()).allowStale(false).build();
        return HedgedRead.of(send(request, current, caller), LEADER_PATIENCE, timers, _ -> Reply.of(lagging));
    }

    private Reply<RpcResponse<IndexedCheckServiceNodes>> send(
            ServiceSpecificRequest request, QueryOptions options, Caller caller) {
        return streams.call(
                ServiceSpecificRequestBuilder.from(request).options(options).build(), caller);
    }

    private Reply<RpcResponse<IndexedCheckServiceNodes>> fromServer(
            ServiceSpecificRequest request, Caller caller, long now) {
        Supplier<Reply<RpcResponse<IndexedCheckServiceNodes>>> plain = () -> streams.call(request, caller);
        Predicate<WriteTarget> named = target -> target.mayChange(request);
        return including(named, request, caller, now, plain).then(read -> {
            Predicate<WriteTarget> moved =
                    WriteTarget.moving(request, Lists.orEmpty(read.value().nodes()));
            // The second read may go to another server, so it must include the first one's writes too.
            return writes.including(moved, request.options(), now) == null
                    ? Reply.of(read)
                    : including(named.or(moved), request, caller, now, () -> Reply.of(read));
        });
    }

    /**
     * Reads from a server that has applied the selected writes.
     *
     * @param otherwise gives the result if there are no such writes, or if no such server responds in time
     */
    private Reply<RpcResponse<IndexedCheckServiceNodes>> including(
            Predicate<WriteTarget> selected,
            ServiceSpecificRequest request,
            Caller caller,
            long now,
            Supplier<Reply<RpcResponse<IndexedCheckServiceNodes>>> otherwise) {
        QueryOptions afterWrites = writes.including(selected, request.options(), now);
        return afterWrites == null
                ? otherwise.get()
                : HedgedRead.of(send(request, afterWrites, caller), LEADER_PATIENCE, timers, _ -> otherwise.get());
    }

    private void count(ViewKey key) {
        long now = clock.nanoTime();
        ViewPolicy policy = candidates.get(key);
        if (policy == null) {
            policy = new ViewPolicy(now);
            candidates.put(key, policy, CANDIDATE_BYTES + key.nameBytes());
        }
        if (policy.opensAfterRead(now) && !open(key, policy, now)) {
            policy.closed(now);
        }
    }

    /** Leaves most of the memory to blocking queries, for which a stream saves more, and to growth. */
    private boolean open(ViewKey key, ViewPolicy policy, long now) {
        HeapPool memory = streams.memory();
        HealthView view =
                views.size() < MAX_VIEWS && memory.reserved() < memory.allowance() / 4 ? streams.view(key) : null;
        if (view == null) {
            return false;
        }
        LocalView opened = new LocalView(context, key, view, policy, now);
        if (views.putIfAbsent(key, opened) != null) {
            return false;
        }
        view.pin(status -> {
            remove(key, opened);
            if (StreamEnds.isTokenDenied(status)) {
                onDenied.accept(key.token());
            }
        });
        return true;
    }

    private void remove(ViewKey key, LocalView view) {
        if (views.remove(key, view)) {
            candidates.put(key, view.release(clock.nanoTime()), CANDIDATE_BYTES + key.nameBytes());
        }
    }

    private void review() {
        if (streams.isClosed()) {
            return;
        }
        timers.schedule(REVIEW_INTERVAL, this::review);
        Set<ServerStreams.Origin> inUse = new HashSet<>();
        views.forEach((key, view) -> {
            HealthView.Live live = view.view().live();
            if (!view.review(clock.nanoTime())) {
                view.view().unpin();
                remove(key, view);
            } else if (live != null) {
                view.verifyIfDue(live, clock.nanoTime());
                inUse.add(live.origin());
            }
        });
        contacts.keySet().retainAll(inUse);
    }
}
