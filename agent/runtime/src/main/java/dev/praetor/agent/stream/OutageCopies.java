package dev.praetor.agent.stream;

import dev.praetor.agent.limit.Calls;
import dev.praetor.agent.stream.IndexedCopy.Result;
import dev.praetor.agent.stream.IndexedCopy.Sent;
import dev.praetor.agent.stream.IndexedCopy.Subject;
import dev.praetor.base.memory.BoundedCache;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.delivery.ServerProbe;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One {@link IndexedCopy} for each service or other name that DNS resolved in the past hour. An outdated copy is never
 * returned, and is read again in the background, within a {@link RefreshBudget}, so that it is ready for an outage.
 * Thread-safe. This object's lock guards the copies, and is not held during calls.
 */
final class OutageCopies implements Calls.Observer, AutoCloseable {

    private static final int MAX_ENTRIES = 16_384;

    /** The maximum number of copies that are refreshed at a time. */
    private static final int MAX_REFRESHES = 32;

    /** The time from a change to the refresh, which lets one read cover a burst of changes. */
    private static final Duration REFRESH_DELAY = Duration.ofMillis(500);

    /** How long a copy is kept after its last lookup. */
    private static final Duration RETENTION = Duration.ofHours(1);

    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(5);

    /** The latest state of a service, and the number of instances that have changed since the last round of refreshes. */
    private record Events(KnownInstances state, long count) {}

    private final Map<SeenIndexes.Name, Events> events = new HashMap<>();
    private final BoundedCache<Subject, IndexedCopy> copies;
    private final Set<Subject> refreshing = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean refreshScheduled = new AtomicBoolean();
    private final AtomicLong writes = new AtomicLong();
    private final ClientReads.Context agent;
    private final Router servers;
    private final SeenIndexes seen;
    private final CopyTokens tokens;
    private final long maxCopyBytes;
    private final BooleanSupplier inOutage;
    private volatile boolean closed;

    /** @param tokenTtl how long the agent caches a token's permissions */
    OutageCopies(
            ClientReads.Context agent,
            Router servers,
            SeenIndexes seen,
            Duration tokenTtl,
            long maxBytes,
            BooleanSupplier inOutage) {
        this.agent = agent;
        this.servers = servers;
        this.seen = seen;
        this.inOutage = inOutage;
        maxCopyBytes = maxBytes / 2;
        copies = new BoundedCache<>(MAX_ENTRIES, HeapShare.LAST_DNS_RESULTS, maxBytes, this::trim);
        tokens = new CopyTokens(
                agent,
                new TokenWatches(servers, agent),
                inOutage,
                token -> removeIf(copy -> copy.key().token().equals(token)));
        seen.onChange(this::scheduleRefresh);
        seen.onService(this::doubtNewer);
        repeat(Duration.ofSeconds(Math.clamp(tokenTtl.toSeconds() / 3, 1, 60)), () -> {
            tokens.checkAll();
            // This retries the refreshes that failed or exceeded their budget.
            scheduleRefresh();
        });
        repeat(SWEEP_INTERVAL, this::sweep);
    }

    private void repeat(Duration interval, Runnable task) {
        agent.timers().schedule(interval, () -> {
            if (!closed) {
                repeat(interval, task);
                task.run();
            }
        });
    }

    private void trim() {
        copies.trim(_ -> true);
    }

    private <Q> Subject keyOf(DnsRead<Q, ?> read) {
        String peer = switch (read.request()) {
            case ServiceSpecificRequest service -> service.peerName();
            case NodeSpecificRequest node -> node.peerName();
            default -> "";
        };
        String origin = seen.isLocal(read.method(), read.request())
                ? ""
                : read.method().routing().datacenter().apply(read.request()) + "/" + peer;
        ServiceSpecificRequest service = read.serviceRequest();
        return service == null
                ? new Subject(
                        read.method().name(),
                        read.identity(),
                        origin,
                        read.options().token())
                : Subject.ofService(ViewKey.of(service), origin);
    }

    /** Returns the result of a read, or {@code null} if there is none or the agent knows of something newer. */
    synchronized @Nullable Result current(DnsRead<?, ?> read) {
        Subject key = keyOf(read);
        IndexedCopy copy = copies.get(key);
        Result result = copy == null || isOutdated(copy) ? null : copy.result(read);
        return result == null && read.request() instanceof NodeSpecificRequest lookup
                ? findNode(key, lookup.node())
                : result;
    }

    private boolean isOutdated(IndexedCopy copy) {
        confirm(copy);
        return copy.isOutdated(seen);
    }

    private void confirm(IndexedCopy copy) {
        Events latest = events.isEmpty() || !copy.key().origin().isEmpty() ? null : events.get(copy.serviceName());
        if (latest != null && copy.confirm(latest.state(), latest.count(), maxCopyBytes)) {
            store(copy);
        }
    }

    private synchronized void confirmAll() {
        copies.values().forEach(this::confirm);
        events.clear();
    }

    /** A resolver follows the target of an SRV record with a node lookup, which it may never have made before. */
    private @Nullable Result findNode(Subject lookup, String name) {
        Result newest = null;
        for (IndexedCopy copy : copies.values()) {
            Subject key = copy.key();
            if (key.method().equals(HealthMethods.SERVICE_NODES.name())
                    && key.token().equals(lookup.token())
                    && key.origin().equals(lookup.origin())) {
                Result found = isOutdated(copy) ? null : copy.node(name);
                if (found != null && (newest == null || found.receivedAt() - newest.receivedAt() > 0)) {
                    newest = found;
                }
            }
        }
        return newest;
    }

    /** Sends a lookup, and records its outcome. */
    <Q, R> Reply<RpcResponse<R>> lookUp(DnsRead<Q, R> read, Router router, Caller caller) {
        Sent sent = new Sent(seen.latest().index(), writes.get(), false);
        Subject key = keyOf(read);
        return router.call(read.method(), read.request(), caller).peek(outcome -> {
            switch (outcome) {
                case Outcome.Success<RpcResponse<R>>(RpcResponse<R> response) -> {
                    if (tokens.hasRoomFor(key.token())) {
                        record(key, read, response.value(), sent);
                        // This comes last, so that a concurrent forget cannot leave a copy whose token is never
                        // checked.
                        tokens.add(key.token());
                    }
                }
                case Outcome.Failure<RpcResponse<R>>(Throwable cause) -> failed(key, cause);
            }
        });
    }

    private synchronized void record(Subject key, DnsRead<?, ?> read, Object value, Sent sent) {
        long now = agent.clock().nanoTime();
        IndexedCopy known = copies.get(key);
        IndexedCopy copy = known == null ? new IndexedCopy(key) : known;
        copy.noteLookup(read, now);
        boolean changed = copy.accept(read, value, sent, now);
        if (sent.writes() != writes.get() && (known == null || (changed && read.serviceRequest() != null))) {
            // A write overtook the lookup, so it was not compared with these instances.
            copy.noteWrite(writes.get(), 0);
        }
        store(copy);
        if (changed && !missing(copy).isEmpty()) {
            scheduleRefresh();
        }
    }

    private void failed(Subject key, Throwable cause) {
        if (ErrorCode.of(cause).isTokenMissing()) {
            forget(key.token());
        } else if (!ServerProbe.isUnanswered(cause) && ErrorCode.of(cause) != ErrorCode.RATE_LIMITED) {
            synchronized (this) {
                copies.remove(key);
            }
        }
    }

    private void store(IndexedCopy copy) {
        long bytes = copy.bytes();
        // One large result, such as the list of all nodes, must not evict all others.
        if (bytes > maxCopyBytes || !copies.putIfRoom(copy.key(), copy, bytes, _ -> true)) {
            copies.remove(copy.key());
        }
    }

    /** Takes the new state of a view. It replaces the service's copy for the same token, and can confirm the others. */
    synchronized void streamed(ViewKey view, KnownInstances state) {
        events.merge(
                SeenIndexes.Name.ofService(view.service(), view.connect()),
                new Events(state, Math.max(1, state.updated().size())),
                (known, next) -> state.index() != known.state().index()
                        ? new Events(state, known.count() + next.count())
                        : known);
        IndexedCopy copy = copies.get(Subject.ofService(view, ""));
        if (copy != null) {
            copy.accept(state, agent.clock().nanoTime());
            store(copy);
        }
    }

    /** A lower index means that a server lags or that a snapshot was restored. Only the leader can tell which. */
    private synchronized void doubtNewer(ViewKey service, long index) {
        for (String token : tokens.all()) {
            IndexedCopy copy =
                    copies.get(Subject.ofService(new ViewKey(service.service(), service.connect(), token), ""));
            if (copy != null && copy.doubtIfNewerThan(index)) {
                scheduleRefresh();
            }
        }
    }

    /** Outdates the copies that a catalog write affects. */
    @Override
    public <Q> void responded(Method<Q, ?> method, Q request, RpcResponse<?> response) {
        List<WriteTarget> targets = WriteTarget.of(method, request);
        if (!targets.isEmpty() && seen.isLocal(method, request)) {
            // Otherwise, creating a token just before an outage would disable all of DNS.
            targets.stream()
                    .distinct()
                    .filter(target -> !target.equals(WriteTarget.EVERYTHING))
                    .forEach(target -> written(target, response.writeIndex()));
        }
    }

    private synchronized void written(WriteTarget target, long index) {
        long number = writes.incrementAndGet();
        copies.values().stream()
                .filter(copy -> copy.isAffectedBy(target))
                .forEach(copy -> copy.noteWrite(number, index));
        scheduleRefresh();
    }

    private void scheduleRefresh() {
        if (!closed && refreshScheduled.compareAndSet(false, true)) {
            agent.timers().schedule(REFRESH_DELAY, this::refreshAll);
        }
    }

    private void refreshAll() {
        refreshScheduled.set(false);
        confirmAll();
        int started = 0;
        for (IndexedCopy copy : copies.values()) {
            List<DnsRead<?, ?>> reads = missing(copy);
            if (reads.isEmpty() || inOutage.getAsBoolean()) {
                continue;
            }
            if (Math.max(started, refreshing.size()) >= MAX_REFRESHES || !refreshing.add(copy.key())) {
                scheduleRefresh();
            } else {
                started++;
                // Any server will do, unless its results turn out to be too old as well.
                refresh(copy, reads, false)
                        .then(_ -> refresh(copy, missing(copy), true))
                        .whenDone(outcome -> {
                            refreshing.remove(copy.key());
                            if (outcome instanceof Outcome.Failure<Boolean>(Throwable cause)) {
                                failed(copy.key(), cause);
                            }
                        });
            }
        }
    }

    private synchronized List<DnsRead<?, ?>> missing(IndexedCopy copy) {
        return copy.missing(seen, agent.clock().nanoTime());
    }

    /** Repeats reads one after another, and stops with false if the copy is dropped. */
    private Reply<Boolean> refresh(IndexedCopy copy, List<DnsRead<?, ?>> reads, boolean onLeader) {
        if (reads.isEmpty()) {
            return Reply.of(true);
        }
        Sent sent;
        synchronized (this) {
            sent = copy.refresh(writes.get(), onLeader);
        }
        DnsRead<?, ?> read = reads.getFirst();
        return read.repeat(servers, sent.onLeader())
                .then(value -> refreshed(copy, read, value, sent)
                        ? refresh(copy, reads.subList(1, reads.size()), onLeader)
                        : Reply.of(false));
    }

    private synchronized boolean refreshed(IndexedCopy copy, DnsRead<?, ?> read, Object value, Sent sent) {
        if (!copy.equals(copies.get(copy.key()))) {
            return false;
        }
        long now = agent.clock().nanoTime();
        copy.accept(read, value, sent, now);
        copy.noteRefresh(read, now);
        store(copy);
        return true;
    }

    /** Drops all copies that were read with a token. */
    void forget(String token) {
        tokens.forget(token);
    }

    private synchronized void removeIf(Predicate<IndexedCopy> filter) {
        copies.values().stream().filter(filter).forEach(copy -> copies.remove(copy.key()));
    }

    /** Nothing expires during an outage, however long it lasts, because nothing could replace it. */
    private void sweep() {
        if (inOutage.getAsBoolean()) {
            return;
        }
        long oldest = agent.clock().nanoTime() - RETENTION.toNanos();
        removeIf(copy -> !copy.retainSince(oldest));
        Set<String> unused = new HashSet<>(tokens.all());
        copies.values().forEach(copy -> unused.remove(copy.key().token()));
        unused.forEach(this::forget);
        releaseUnusedNames();
    }

    private synchronized void releaseUnusedNames() {
        Set<SeenIndexes.Name> needed = new HashSet<>();
        copies.values().forEach(copy -> needed.addAll(copy.dependencies()));
        seen.retain(needed);
    }

    @Override
    public void close() {
        closed = true;
        tokens.close();
        removeIf(_ -> true);
    }
}
