package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Timers;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.grpc.subscribe.MaterializedInstances;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.MonotonicReads;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The instances of a service as a server streams them, shared by all readers with the same token. When a stream ends,
 * the view opens another one, on the next server if necessary.
 *
 * <p>If no stream can be opened, the view sends an ordinary query. While that fails too, the view is offline: it serves
 * blocking queries from the last known instances and keeps trying. As soon as a server responds, with a result or a
 * denial, the view ends and its readers query the servers themselves. So old instances are never served while a server
 * could say that the token has changed. A server that is behind the view and has no leader does not count.
 *
 * <p>Thread-safe. The lock is not held during callbacks.
 *
 * <p>This class exceeds 500 lines because one lock must cover the stream, the instances and the waiting readers.
 */
final class HealthView {

    private static final Logger LOG = LoggerFactory.getLogger("agent.client");

    /** This many streams in a row may end before their snapshot is complete. */
    private static final int MAX_ATTEMPTS = 3;

    /** The pause before the last attempt, in which the agent can find another server. */
    private static final Duration FAILOVER_DELAY = Duration.ofMillis(500);

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(8));

    /** Longer than the agent's cache pauses between two queries. */
    private static final Duration CACHE_RETRY_DELAY = Duration.ofSeconds(5);

    private static final Duration QUEUED_EXTENSION = Duration.ofSeconds(2);

    private final Context context;
    private final ViewKey key;
    private final Function<QueryOptions, Reply<Long>> query;
    private final Consumer<KnownInstances> onState;
    private final BiConsumer<HealthView, Status> onEnd;

    @GuardedBy("this")
    private final Set<HealthReader> readers = new LinkedHashSet<>();

    /** Written only by {@link #enter}. */
    private volatile State state = new Loading(null);

    @GuardedBy("this")
    private @Nullable Stream current;

    /** The index of the last instances, even if they have been dropped. */
    @GuardedBy("this")
    private @Unsigned long shown;

    /** The index that a snapshot must reach. It is below {@link #shown} only if the leader's index is. */
    @GuardedBy("this")
    private @Unsigned long floor;

    /** The number of streams in a row that were behind. */
    @GuardedBy("this")
    private int behindStreams;

    @GuardedBy("this")
    private int attempts;

    /** The streams that hold instances: that of the known ones, and a newer one whose snapshot is incomplete. */
    @GuardedBy("this")
    private final Set<Stream> holders = new HashSet<>();

    @GuardedBy("this")
    private long usedAt = System.nanoTime();

    @GuardedBy("this")
    private long snapshotAt;

    @GuardedBy("this")
    private int snapshots;

    /** Whether a blocking or cached query has ever used the view. */
    @GuardedBy("this")
    private boolean hadReader;

    /** Set while local reads use the view. It is notified when the view ends. */
    @GuardedBy("this")
    private @Nullable Consumer<Status> pin;

    /** The events that no blocking query waited for, since the last call of {@link #takeUnawaitedEvents}. */
    @GuardedBy("this")
    private long unawaitedEvents;

    /** The package's design note explains the states. */
    sealed interface State {

        /** Returns the instances that readers get, if there are any. */
        default @Nullable KnownInstances known() {
            return null;
        }

        /** Returns whether the servers were unreachable, and no stream has been published since. */
        default boolean offline() {
            return this instanceof Offline;
        }
    }

    /** @param known the instances of an earlier stream, unless a server has reset that stream */
    private record Loading(@Nullable KnownInstances known) implements State {}

    private record Behind(@Nullable KnownInstances known, boolean offline) implements State {}

    /**
     * @param snapshot counts the snapshots of the view
     * @param from {@code null} if the stream does not report its server
     */
    record Live(KnownInstances state, int snapshot, ServerStreams.@Nullable Origin from) implements State {

        @Override
        public KnownInstances known() {
            return state;
        }

        ServerStreams.Origin origin() {
            return Objects.requireNonNull(from);
        }
    }

    private record Offline(@Nullable KnownInstances known) implements State {}

    private record Ended(Status status) implements State {}

    /** The dependencies shared by all views of an agent. */
    record Context(
            String datacenter,
            Subscriptions streams,
            HeapPool memory,
            Timers timers,
            RandomGenerator random,
            InstancePool instances,
            LoadQueue loads) {}

    /**
     * Creates a view that has no stream yet.
     *
     * @param query reads the same service without a stream, and returns its index
     * @param onState gets each state before any reader does
     * @param onEnd notified once of why the view has ended
     */
    HealthView(
            Context context,
            ViewKey key,
            Function<QueryOptions, Reply<Long>> query,
            Consumer<KnownInstances> onState,
            BiConsumer<HealthView, Status> onEnd) {
        this.context = context;
        this.key = key;
        this.query = query;
        this.onState = onState;
        this.onEnd = onEnd;
    }

    /** Opens a stream when its turn comes. The owner opens only the first one. */
    void begin() {
        Stream stream = new Stream();
        synchronized (this) {
            if (state instanceof Ended) {
                return;
            }
            current = stream;
        }
        context.loads().add(stream.load);
        if (hasUrgentReader()) {
            context.loads().prioritize(stream.load);
        }
    }

    private synchronized boolean hasUrgentReader() {
        return readers.stream().anyMatch(HealthReader::isUrgent);
    }

    /** One stream, from its wait in the queue to its end. It is ignored once it is no longer the current one. */
    private final class Stream implements ServerStreams.OriginListener {

        private final MaterializedInstances materialized = new MaterializedInstances(context.instances());
        private final LoadQueue.Load load = new LoadQueue.Load(key.datacenter(), this::open);
        private boolean hasSnapshot;
        private volatile ClientConnection.@Nullable CallHandle call;
        private volatile ServerStreams.@Nullable Origin origin;

        private void open() {
            call = context.streams().subscribe(key.request(context.datacenter()), this);
            synchronized (HealthView.this) {
                if (equals(current)) {
                    return;
                }
            }
            cancel();
        }

        void cancel() {
            ClientConnection.CallHandle opened = call;
            if (opened != null) {
                opened.cancel();
            }
            context.loads().finish(load);
        }

        /** Returns whether this is the current stream, and its complete snapshot has not reached the floor. */
        private boolean isBehind() {
            synchronized (HealthView.this) {
                return state instanceof Behind && equals(current);
            }
        }

        @Override
        public void opened(ServerStreams.Origin from) {
            origin = from;
        }

        @Override
        public void message(byte[] message) {
            long before = context.memory().reserved();
            boolean wasLoaded = hasSnapshot || isBehind();
            KnownInstances next;
            try {
                next = apply(message);
            } catch (BadMessageException cause) {
                end(new Status(Code.INTERNAL, String.valueOf(cause.getMessage())));
                return;
            }
            // A live view does not yield to other pools, because queries would need more memory than it frees.
            long limit =
                    hasSnapshot ? context.memory().limit() : context.memory().allowance();
            if (context.memory().reserved() > Math.max(before, limit)) {
                end(StreamEnds.TOO_LARGE);
            } else if (next != null) {
                onState.accept(next);
                publish(next, !hasSnapshot, origin);
            }
            hasSnapshot = next != null;
            boolean behind = !hasSnapshot && isBehind();
            if (!wasLoaded && (hasSnapshot || behind)) {
                context.loads().finish(load);
                if (behind) {
                    context.loads()
                            .submit(key.datacenter(), () -> query.apply(MonotonicReads.onLeader(key.staleOptions())))
                            .whenDone(this::leaderResponded);
                }
            }
        }

        /** Returns the new instances, or {@code null} if the snapshot is incomplete or behind. */
        private @Nullable KnownInstances apply(byte[] event) {
            synchronized (HealthView.this) {
                if (!equals(current)) {
                    return null;
                }
                holders.add(this);
                if (!materialized.apply(event)) {
                    if (state instanceof Live) {
                        awaitSnapshot(state.known(), "the server is sending a new snapshot");
                    }
                    return null;
                }
                attempts = 0;
                if (!hasSnapshot && Long.compareUnsigned(materialized.index(), floor) < 0) {
                    enter(new Behind(state.known(), state.offline()), "the snapshot is older than the last one");
                    return null;
                }
                if (state instanceof Behind) {
                    awaitSnapshot(state.known(), "the stream has caught up");
                }
                release(other -> !equals(other));
                InstanceSet instances = new InstanceSet(materialized.instances(), materialized.threshold());
                return new KnownInstances(
                        materialized.index(),
                        instances,
                        hasSnapshot ? materialized.updated() : instances.instances(),
                        context.memory());
            }
        }

        private void leaderResponded(Outcome<Long> outcome) {
            Runnable next;
            synchronized (HealthView.this) {
                if (!isBehind()) {
                    return;
                }
                if (lowerFloor(outcome)) {
                    next = this::replaceIfBehind;
                } else if (outcome instanceof Outcome.Failure<Long>(Throwable cause)
                        && StreamEnds.isTokenDenied(RpcStatuses.of(cause))) {
                    next = () -> close("the leader has denied the token");
                } else {
                    Duration delay = BACKOFF.jitteredBelow(++behindStreams, context.random());
                    next = () -> context.timers().schedule(delay, this::replaceIfBehind);
                }
            }
            next.run();
        }

        /** Waiting for events is not enough, because the server sends none for the changes that ACLs hide. */
        private void replaceIfBehind() {
            synchronized (HealthView.this) {
                if (!isBehind()) {
                    return;
                }
                current = null;
                awaitSnapshot(state.known(), "replacing the stream");
                release(this::equals);
            }
            cancel();
            begin();
        }

        @Override
        public void ended(Status status) {
            boolean retry;
            boolean partial;
            boolean failedBefore;
            synchronized (HealthView.this) {
                if (!equals(current)) {
                    return;
                }
                current = null;
                failedBefore = attempts++ > 0;
                partial = !hasSnapshot && holders.contains(this);
                // The server resets a stream when the token's permissions change or a snapshot is restored.
                awaitSnapshot(status.code() == Code.ABORTED ? null : state.known(), status);
                if (status.code() == Code.ABORTED) {
                    release(_ -> true);
                } else if (partial) {
                    release(this::equals);
                }
                retry = attempts < MAX_ATTEMPTS && !StreamEnds.isFinal(status);
            }
            context.loads().finish(load);
            if (retry && failedBefore && status.code() == Code.UNAVAILABLE) {
                context.timers().schedule(FAILOVER_DELAY, HealthView.this::begin);
            } else if (retry) {
                begin();
            } else if (StreamEnds.isTokenDenied(status) || status.code() == Code.UNIMPLEMENTED) {
                end(status);
            } else {
                goOffline(partial ? StreamEnds.INCOMPLETE : status);
            }
        }
    }

    @GuardedBy("this")
    private void release(Predicate<Stream> filter) {
        holders.stream().filter(filter).forEach(stream -> stream.materialized.clear());
        holders.removeIf(filter);
    }

    @GuardedBy("this")
    private void awaitSnapshot(@Nullable KnownInstances known, Object reason) {
        enter(state.offline() ? new Offline(known) : new Loading(known), reason);
    }

    /** @param reason a string or a {@link Status}, which is formatted only for the debug log */
    @GuardedBy("this")
    private void enter(State next, Object reason) {
        State last = state;
        state = next;
        KnownInstances replaced = last.known();
        if (replaced != null && !replaced.equals(next.known())) {
            replaced.release();
        }
        if (last.getClass() != next.getClass() && LOG.isDebugEnabled()) {
            LOG.atDebug()
                    .addKeyValue("service", key.service())
                    .addKeyValue("from", last.getClass().getSimpleName())
                    .addKeyValue("to", next.getClass().getSimpleName())
                    .addKeyValue(
                            "reason",
                            reason instanceof Status status ? status.code() + ": " + status.message() : reason)
                    .log("view changed state");
        }
    }

    /**
     * Publishes new instances. A snapshot can differ from the previous state at the same index, because the token's
     * permissions changed. It then wakes the readers at that index too. A lower index, which the leader has confirmed,
     * wakes every reader.
     */
    private void publish(KnownInstances next, boolean snapshot, ServerStreams.@Nullable Origin origin) {
        List<HealthReader> woken;
        synchronized (this) {
            if (state instanceof Ended) {
                return;
            }
            KnownInstances known = state.known();
            boolean reset = snapshot && snapshots > 0 && (known == null || !known.isSameAs(next));
            boolean wentBack = snapshot && Long.compareUnsigned(next.index(), shown) < 0;
            shown = next.index();
            floor = shown;
            if (snapshot) {
                snapshots++;
            } else if (readers.isEmpty()) {
                unawaitedEvents++;
            }
            enter(new Live(next, snapshots, origin), "the snapshot is complete");
            behindStreams = 0;
            snapshotAt = snapshot ? System.nanoTime() : snapshotAt;
            woken = removeReaders(reader -> wentBack
                    || (reset && !reader.isAheadOf(next))
                    || (snapshot && reader.isCache())
                    || reader.waitsFor(next));
            usedAt = woken.isEmpty() ? usedAt : System.nanoTime();
        }
        wake(woken, reader -> reader.respond(next));
    }

    @GuardedBy("this")
    private List<HealthReader> removeReaders(Predicate<HealthReader> filter) {
        List<HealthReader> removed = readers.stream().filter(filter).toList();
        removed.forEach(readers::remove);
        return removed;
    }

    private static void wake(List<HealthReader> woken, Consumer<HealthReader> action) {
        woken.forEach(reader -> Tasks.run("stream_reader", () -> action.accept(reader)));
    }

    private void goOffline(Status status) {
        List<HealthReader> caches;
        boolean hasState;
        MonotonicReads<Long> probe;
        synchronized (this) {
            probe = new MonotonicReads<>(query, Long::longValue, floor);
            // Local reads have no use for an offline view.
            hasState = state.known() != null && hadReader && !key.isRemote();
            if (hasState) {
                enter(new Offline(state.known()), status);
            }
            // The cache keeps the last response itself, and has to see the failure to report its age.
            caches = removeReaders(reader -> hasState && reader.isCache());
        }
        if (!hasState) {
            end(status);
            return;
        }
        wake(caches, HealthReader::refresh);
        probe.read(key.staleOptions()).whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<?> failure && !StreamEnds.isFromServer(failure.cause())) {
                context.timers().schedule(retryDelay(), this::begin);
            } else {
                lowerFloor(outcome);
                end(status);
            }
        });
    }

    /** Makes the leader's index the floor if it is lower, and returns whether it was. */
    private synchronized boolean lowerFloor(Outcome<Long> onLeader) {
        if (onLeader instanceof Outcome.Success<Long>(Long index) && Long.compareUnsigned(index, floor) < 0) {
            floor = index;
            return true;
        }
        return false;
    }

    private synchronized Duration retryDelay() {
        return BACKOFF.jitteredBelow(attempts, context.random());
    }

    private void end(Status status) {
        end(status, status);
    }

    private void end(Status status, Object reason) {
        Stream last;
        List<HealthReader> remaining;
        boolean outdated;
        boolean wentBack;
        Consumer<Status> pinned;
        synchronized (this) {
            if (state instanceof Ended) {
                return;
            }
            enter(new Ended(status), reason);
            outdated = snapshots > 0;
            wentBack = floor != shown;
            pinned = pin;
            pin = null;
            release(_ -> true);
            last = current;
            current = null;
            remaining = removeReaders(_ -> true);
        }
        if (last != null) {
            last.cancel();
        }
        onEnd.accept(this, status);
        if (pinned != null) {
            pinned.accept(status);
        }
        wake(remaining, reader -> {
            // Consul's servers pass a local token on to another datacenter in a stream, but remove it from a query.
            if (StreamEnds.isTokenDenied(status) && !key.isRemote()) {
                reader.fail(RpcException.received(status.message()));
            } else if (wentBack || (outdated && reader.isCache())) {
                reader.refresh();
            } else {
                reader.fallBack();
            }
        });
    }

    /** Returns why the view has ended, or {@code null} if it has not. */
    @Nullable
    Status endStatus() {
        return state instanceof Ended(Status status) ? status : null;
    }

    /** Returns the current state, or {@code null} unless an open stream from a known server keeps it up to date. */
    @Nullable
    Live live() {
        return state instanceof Live live && live.from() != null ? live : null;
    }

    boolean isLive() {
        return state instanceof Live;
    }

    /** Returns whether an index is above the last one that the view has shown, which is 0 at first. */
    synchronized boolean isBehind(@Unsigned long index) {
        return Long.compareUnsigned(index, shown) > 0;
    }

    /** Keeps the view open without readers. The listener is notified when it ends, at once if it already has. */
    void pin(Consumer<Status> listener) {
        Status ended;
        synchronized (this) {
            ended = endStatus();
            pin = ended == null ? listener : null;
            unawaitedEvents = 0;
        }
        if (ended != null) {
            listener.accept(ended);
        }
    }

    /** Reverts {@link #pin}. A view that only local reads have used closes at once, and any other when it is idle. */
    void unpin() {
        synchronized (this) {
            pin = null;
            if (hadReader) {
                return;
            }
        }
        close("local reads no longer use it");
    }

    synchronized long takeUnawaitedEvents() {
        long events = unawaitedEvents;
        unawaitedEvents = 0;
        return events;
    }

    /** Adds a reader, which may get its response immediately. Returns false if the view has ended. */
    boolean add(HealthReader reader, Duration wait) {
        Runnable next;
        synchronized (this) {
            if (state instanceof Ended) {
                return false;
            }
            usedAt = System.nanoTime();
            hadReader = true;
            KnownInstances now = state.known();
            if (state.offline() && reader.isCache()) {
                next = reader::refresh;
            } else if (now != null && reader.waitsFor(now)) {
                next = () -> reader.respond(now);
            } else {
                readers.add(reader);
                if (reader.isUrgent() && current != null) {
                    context.loads().prioritize(current.load);
                }
                Duration limit = reader.isCache() && now != null ? cacheWait(wait) : wait;
                next = () -> reader.setDeadline(context.timers().schedule(limit, () -> onReaderTimeout(reader)));
            }
        }
        next.run();
        return true;
    }

    /**
     * A cache that was between two queries when a snapshot arrived has missed it, and the index does not show that. So
     * it is refreshed once more.
     */
    @GuardedBy("this")
    private Duration cacheWait(Duration wait) {
        Duration remaining = CACHE_RETRY_DELAY.minusNanos(System.nanoTime() - snapshotAt);
        return remaining.isPositive() && remaining.compareTo(wait) < 0 ? remaining : wait;
    }

    /** Removes a canceled reader. */
    synchronized void remove(HealthReader reader) {
        readers.remove(reader);
    }

    /** Handles a reader's timeout. Responds with the known state, or falls back to an ordinary query. */
    private void onReaderTimeout(HealthReader reader) {
        KnownInstances now;
        synchronized (this) {
            if (reader.isUrgent() && readers.contains(reader) && current != null && current.call == null) {
                // The stream is still queued. If all such readers fell back, their queries would bypass the limit.
                context.timers().schedule(QUEUED_EXTENSION, () -> onReaderTimeout(reader));
                return;
            }
            if (!readers.remove(reader)) {
                return;
            }
            now = state.known();
        }
        if (now == null) {
            reader.fallBack();
        } else {
            reader.respond(now);
        }
    }

    /** Closes the view if it has not been read since the given time. Returns whether it has ended. */
    boolean closeIfUnusedSince(long nanoTime) {
        synchronized (this) {
            if (state instanceof Ended || pin != null || !readers.isEmpty() || usedAt - nanoTime > 0) {
                return state instanceof Ended;
            }
        }
        close("it is idle");
        return true;
    }

    /** Ends the stream. Waiting readers fall back to ordinary queries. Idempotent. */
    void close() {
        close("the agent is stopping");
    }

    void close(String reason) {
        end(Status.OK, reason);
    }
}
