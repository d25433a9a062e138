package dev.praetor.client.watch;

import dev.praetor.client.EndedException;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Calls;
import dev.praetor.client.http.Futures;
import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A client's watch loops, one per distinct query. Thread-safe; its state is confined to the client thread. */
public final class WatchLoops implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    private static final Duration MAX_BACKOFF = Duration.ofSeconds(20);

    /** The number of watches that triggers a warning. By default an agent allows 200 connections per client address. */
    private static final int WARNING_THRESHOLD = 100;

    private static final int MAX_OPTIONAL_WATCHES = 32;

    private final Semaphore optionalWatches = new Semaphore(MAX_OPTIONAL_WATCHES);
    private final Agents agents;
    private final LastKnown lastKnown;
    private final RandomGenerator random;
    private final Map<WatchQuery, WatchLoop> loops = new HashMap<>();
    private volatile boolean closed;

    public WatchLoops(Agents agents, LastKnown lastKnown, RandomGenerator random) {
        this.agents = agents;
        this.lastKnown = lastKnown;
        this.random = random;
    }

    /** One listener's subscription to a query. */
    public final class Subscription implements AutoCloseable {

        private WatchQuery request;
        private final WatchLoopListener listener;
        private volatile @Nullable WatchLoop loop;

        private Subscription(WatchQuery request, WatchLoopListener listener) {
            this.request = request;
            this.listener = listener;
        }

        private void begin() {
            listener.onOpen(this::join);
            join();
        }

        /** Moves to the loop of the listener's instance. */
        private void join() {
            WatchQuery wanted = request.asInstance(listener.serviceId());
            if (loop == null || !wanted.equals(request)) {
                leave();
                request = wanted;
                WatchLoop found = loops.computeIfAbsent(request, WatchLoops.this::start);
                loop = found;
                found.add(listener);
            }
        }

        private void leave() {
            WatchLoop current = loop;
            if (current != null && !current.remove(listener)) {
                current.stop();
                if (loops.remove(request, current)) {
                    lastKnown.end(request);
                }
            }
        }

        /** Returns how long the query has been failing, or zero if it is not. */
        public Duration outageDuration() {
            WatchLoop current = loop;
            return current == null ? Duration.ZERO : current.outageDuration();
        }

        /** Runs a task on the client thread, after which the listener may have accepted the latest response. */
        void settle(Runnable task) {
            agents.thread().execute(() -> {
                task.run();
                WatchLoop current = loop;
                if (current != null) {
                    current.save();
                }
            });
        }

        /** Describes the most recent failure of the query. */
        String lastFailure() {
            WatchLoop current = loop;
            return current == null ? "no response" : current.lastFailure();
        }

        /** Unsubscribes, and stops the loop if this was its last listener. */
        @Override
        public void close() {
            agents.thread().execute(() -> {
                leave();
                listener.onRemoved();
            });
        }
    }

    /** Returns the permits for watches that only speed up polling, and must not use up the agent's connections. */
    public Semaphore optionalWatches() {
        return optionalWatches;
    }

    /** Subscribes a listener to a query, starting a loop if necessary. */
    public Subscription subscribe(WatchQuery request, WatchLoopListener listener) {
        Subscription subscription = new Subscription(request, listener);
        agents.thread().execute(subscription::begin);
        return subscription;
    }

    /**
     * Waits until configurations reflect a successful write to some keys or prefixes. Never throws: it gives up after
     * a failed read, the call timeout or an interrupt.
     */
    public void awaitWrite(List<String> keys) {
        CompletableFuture<Boolean> visible = new CompletableFuture<>();
        agents.exchanges().failOnClose(visible);
        agents.thread().execute(() -> {
            CompletableFuture<?> reads = CompletableFuture.allOf(List.copyOf(loops.values()).stream()
                    .map(loop -> loop.onWrite(keys))
                    .toArray(CompletableFuture<?>[]::new));
            ClientThread.Timer timeout =
                    reads.isDone() ? () -> {} : agents.thread().after(agents.timeout(), () -> visible.complete(false));
            Futures.whenDone(reads, (done, failure) -> {
                timeout.cancel();
                visible.complete(true);
            });
        });
        try {
            Calls.await(visible);
        } catch (EndedException closedOrInterrupted) {
            // The write itself has succeeded.
        }
    }

    /** If this returns false after {@link #subscribe}, then {@link #close} will notify that listener. */
    public boolean isClosed() {
        return closed;
    }

    /** Stops all loops and notifies their listeners. */
    @Override
    public void close() {
        closed = true;
        agents.thread().execute(() -> {
            EndedException ended = new EndedException("The client is closed.");
            List.copyOf(loops.values()).forEach(loop -> loop.end(ended));
            loops.clear();
        });
    }

    private WatchLoop start(WatchQuery request) {
        WatchLoop loop = new WatchLoop(agents, request, new Backoff(MAX_BACKOFF, random), lastKnown::store);
        AgentResponse cached = lastKnown.begin(request);
        if (cached != null) {
            agents.thread().after(agents.timeout(), () -> loop.publishCached(cached));
        }
        if (loops.size() + 1 == WARNING_THRESHOLD) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    WARNING_THRESHOLD
                            + " watches each use a connection, and an agent allows 200 per client address. Watch a"
                            + " prefix with watchAll.");
        }
        loop.poll();
        return loop;
    }
}
