package dev.praetor.mesh.graph;

import dev.praetor.base.task.Tasks;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Meter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps observed values up to date as their inputs change.
 *
 * <p>Each computation records what it reads. A changed input marks its readers as dirty and everything above them as
 * suspect. A later task visits the marked observed values from the top: a suspect value is recomputed only if one of
 * its reads turns out to differ. So no computation sees a mix of old and new values, and an equal value ends the work.
 * Equal keys share one node, which lives while something reads or observes it.
 *
 * <p>Every computation is metered. A value that does not fit in memory fails, and is computed again once others have
 * released enough.
 *
 * <p>Confined to its executor, which must run tasks one at a time.
 */
public final class Graph {

    /** The limit of a computation after too many like it were too large, in bytes. */
    private static final long REDUCED_LIMIT = 128 << 10;

    private final Executor executor;
    private final Inputs inputs;
    private final Map<Key<?>, Node<?>> nodes = new HashMap<>();
    private final Queue<Node<?>> outdated = new ArrayDeque<>();
    private final Queue<Node<?>> possiblyUnused = new ArrayDeque<>();
    private final GraphMemory memory;
    private final Runnable onRelease;

    /** The values that did not fit in memory, with their sizes. */
    private final Map<Node<?>, Long> starved = new LinkedHashMap<>();

    /**
     * The work lost to limits while refreshing one observed value, by type of key. A proxy with a thousand oversized
     * listeners would otherwise hold up all other proxies while it builds each one up to the limit.
     */
    private final Map<Class<?>, Long> wasted = new HashMap<>();

    private long heldBytes;
    private long computations;
    private boolean scheduled;

    private enum State {
        CURRENT,
        SUSPECT,
        DIRTY,
        COMPUTING
    }

    private static final class Node<T> {

        private final Key<T> key;
        private final Set<Node<?>> readers = HashSet.newHashSet(1);
        private final List<Observer<T>> observers = new ArrayList<>(0);
        private List<Node<?>> reads = List.of();
        private Result<T> result;
        private State state = State.CURRENT;
        private Watch input = Watch.NONE;
        private long bytes;
        private boolean freed;

        Node(Key<T> key) {
            this.key = key;
            // A derived value is computed before anything reads it.
            this.result = key instanceof Derived<T> ? Result.failed("not computed yet") : Result.waitingFor(key);
        }
    }

    private static final class Observer<T> {

        private final Consumer<Result<T>> listener;
        private @Nullable Result<T> delivered;

        Observer(Consumer<Result<T>> listener) {
            this.listener = listener;
        }
    }

    public Graph(Executor executor, Inputs inputs) {
        this(executor, inputs, new GraphMemory());
    }

    public Graph(Executor executor, Inputs inputs, GraphMemory memory) {
        this.memory = memory;
        this.onRelease = () -> executor.execute(this::retryStarved);
        this.executor = executor;
        this.inputs = inputs;
    }

    /** Reports a key's result from a later task, and then each different one. The listener must not call the graph. */
    public <T> Watch observe(Key<T> key, Consumer<Result<T>> listener) {
        Node<T> node = node(key);
        Observer<T> observer = new Observer<>(listener);
        node.observers.add(observer);
        outdated.add(node);
        schedule();
        return () -> {
            node.observers.remove(observer);
            possiblyUnused.add(node);
            schedule();
        };
    }

    /** Returns the number of values held. */
    public int size() {
        return nodes.size();
    }

    @SuppressWarnings("unchecked") // A node has the type of its key.
    private <T> Node<T> node(Key<T> key) {
        Node<T> known = (Node<T>) nodes.get(key);
        if (known != null) {
            return known;
        }
        Node<T> node = new Node<>(key);
        if (key instanceof Derived<T>) {
            node.state = State.DIRTY;
        } else {
            node.input = inputs.watch(key, result -> set(node, result));
        }
        nodes.put(key, node);
        return node;
    }

    private <T> void set(Node<T> input, Result<T> result) {
        if (input.freed || input.result.equals(result)) {
            return;
        }
        input.result = result;
        markReaders(input, State.DIRTY);
        schedule();
    }

    private void markReaders(Node<?> node, State mark) {
        if (!node.observers.isEmpty()) {
            outdated.add(node);
        }
        for (Node<?> reader : node.readers) {
            if (reader.state == State.CURRENT) {
                reader.state = mark;
                markReaders(reader, State.SUSPECT);
            } else if (mark == State.DIRTY) {
                reader.state = mark;
            }
        }
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            executor.execute(this::propagate);
        }
    }

    private void propagate() {
        scheduled = false;
        long heldBefore = heldBytes;
        for (Node<?> node = outdated.poll(); node != null; node = outdated.poll()) {
            deliver(node);
        }
        // Freeing comes last, so that an input that moves from one reader to another is not fetched again.
        for (Node<?> node = possiblyUnused.poll(); node != null; node = possiblyUnused.poll()) {
            if (!node.freed && node.readers.isEmpty() && node.observers.isEmpty()) {
                node.freed = true;
                nodes.remove(node.key);
                replaceReads(node, List.of());
                node.input.close();
                starved.remove(node);
                resize(node, 0);
            }
        }
        if (!starved.isEmpty()) {
            memory.await(onRelease);
        }
        if (heldBytes < heldBefore) {
            memory.released();
        }
    }

    private void retryStarved() {
        long claimed = 0;
        for (Map.Entry<Node<?>, Long> entry : starved.entrySet()) {
            long size = entry.getValue();
            if (claimed + size <= memory.available(size)) {
                claimed += size;
                entry.getKey().state = State.DIRTY;
                markReaders(entry.getKey(), State.SUSPECT);
            }
        }
        schedule();
    }

    private boolean resize(Node<?> node, long bytes) {
        if (!memory.resize(node.bytes, bytes)) {
            return false;
        }
        heldBytes += bytes - node.bytes;
        node.bytes = bytes;
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // A node keeps its result instance until the value differs.
    private <T> void deliver(Node<T> node) {
        if (node.observers.isEmpty()) {
            return;
        }
        wasted.clear();
        refresh(node);
        for (Observer<T> observer : node.observers) {
            if (observer.delivered != node.result) {
                observer.delivered = node.result;
                Tasks.run("xds_observer", () -> observer.listener.accept(node.result));
            }
        }
    }

    private void refresh(Node<?> node) {
        // In reading order, because an earlier value may decide whether a later one is still needed.
        for (int i = 0; node.state == State.SUSPECT && i < node.reads.size(); i++) {
            refresh(node.reads.get(i));
        }
        if (node.state == State.DIRTY) {
            recompute(node);
        }
        node.state = State.CURRENT;
    }

    /** Returns how many values have been computed so far. */
    long computations() {
        return computations;
    }

    private <T> void recompute(Node<T> node) {
        computations++;
        node.state = State.COMPUTING;
        RecordingReader reader = new RecordingReader(node.reads);
        Result<T> result = computeWithinLimits(node, reader);
        if (!reader.reads.equals(node.reads)) {
            replaceReads(node, List.copyOf(reader.reads));
        }
        if (!result.equals(node.result)) {
            node.result = result;
            for (Node<?> dependent : node.readers) {
                if (dependent.state == State.SUSPECT) {
                    dependent.state = State.DIRTY;
                }
            }
        }
    }

    private <T> Result<T> computeWithinLimits(Node<T> node, Reader reader) {
        starved.remove(node);
        boolean reduced = wasted.getOrDefault(node.key.getClass(), 0L) > 3 * Meter.LIMIT;
        Meter meter = new Meter(reduced ? REDUCED_LIMIT : Meter.LIMIT);
        Result<T> result = compute((Derived<T>) node.key, reader, meter);
        if (result instanceof Result.Available<T>(T value)) {
            long bytes = Derived.retainedBytes(value, meter);
            if (resize(node, bytes)) {
                return result;
            }
            starved.put(node, bytes);
            result = Result.oversized(memory.error());
        } else if (reduced && meter.stopped()) {
            starved.put(node, REDUCED_LIMIT);
            result = Result.oversized("skipped, because too many of the proxy's resources exceed the memory limit");
        } else if (meter.starved()) {
            starved.put(node, 0L);
        }
        if (meter.stopped() || starved.containsKey(node)) {
            wasted.merge(node.key.getClass(), meter.spent(), Long::sum);
        }
        resize(node, 0);
        return result;
    }

    private static <T> Result<T> compute(Derived<T> key, Reader reader, Meter meter) {
        try {
            return Result.of(meter.run(() -> key.compute(reader)));
        } catch (RuntimeException e) {
            UnavailableException reason = UnavailableException.of(e);
            if (reason.getCause() != null && !(e instanceof UnavailableException)) {
                Tasks.failed("xds_compute", e);
            }
            return new Result.Unavailable<>(reason);
        } catch (Error e) {
            // Unwinding would leave the nodes on the stack half computed, for every proxy that shares them.
            Tasks.failed("xds_compute", e);
            return Result.failed("internal error: " + e);
        }
    }

    private void replaceReads(Node<?> node, List<Node<?>> reads) {
        for (Node<?> read : node.reads) {
            read.readers.remove(node);
            possiblyUnused.add(read);
        }
        reads.forEach(read -> read.readers.add(node));
        node.reads = reads;
    }

    private final class RecordingReader implements Reader {

        private final List<Node<?>> previous;
        private final List<Node<?>> reads = new ArrayList<>();

        RecordingReader(List<Node<?>> previous) {
            this.previous = previous;
        }

        @Override
        @SuppressWarnings("unchecked") // A node has the type of its key.
        public <T> T get(Key<T> key) {
            int position = reads.size();
            // A computation usually repeats its reads in the same order, which saves hashing their keys.
            Node<?> read = position < previous.size() && Objects.equals(previous.get(position).key, key)
                    ? previous.get(position)
                    : node(key);
            if (read.state == State.COMPUTING) {
                throw new IllegalStateException("the " + key.describe() + " depends on itself");
            }
            reads.add(read);
            refresh(read);
            return (T) read.result.get();
        }
    }
}
