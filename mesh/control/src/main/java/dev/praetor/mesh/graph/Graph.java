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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
 * released enough. Each observed value also has an allowance for the total work behind it, and pauses a long refresh so
 * that the others can be updated.
 *
 * <p>Confined to its executor, which must run tasks one at a time.
 */
public final class Graph {

    /** The allowance of an observed value, in bytes. It applies per type of key, so routes cannot use up the listeners'. */
    private static final long ALLOWANCE = 3 * Meter.LIMIT;

    /** The limit of a computation once the allowance is used up, in bytes. */
    private static final long REDUCED_LIMIT = 128 << 10;

    /** The charge for an input, in bytes. It stands for the query, its result and the values built from it. */
    static final long INPUT_WORK = 32 << 10;

    /** The work after which a refresh first pauses, in bytes. */
    private static final long TURN = 8 << 20;

    private static final String SKIPPED =
            "skipped, because the work to build the proxy's resources exceeds the limit of " + ALLOWANCE
                    + " bytes; use fewer services, routes, extensions or intentions";

    private final Executor executor;
    private final Inputs inputs;
    private final Map<Key<?>, Node<?>> nodes = new HashMap<>();
    private final Set<Node<?>> outdated = new LinkedHashSet<>();
    private final Queue<Node<?>> possiblyUnused = new ArrayDeque<>();
    private final GraphMemory memory;
    private final Runnable onRelease;

    /** The values that did not fit in memory, with their sizes. */
    private final Map<Node<?>, Long> starved = new LinkedHashMap<>();

    /** The values that no allowance covered. */
    private final Set<Node<?>> skipped = new LinkedHashSet<>();

    /** The account of the observed value that is being refreshed. */
    private Account current = new Account();

    private long leftInTurn;
    private long heldBytes;
    private long computations;
    private boolean scheduled;

    private enum State {
        CURRENT,
        SUSPECT,
        DIRTY,
        COMPUTING
    }

    /**
     * The work charged to one observed value, by type of key. Each live value is charged once, for its latest
     * computation, to the observed value that caused it.
     */
    private static final class Account {

        private final Map<Class<?>, Long> spent = new HashMap<>();
        private int pauses;

        boolean covers(Node<?> node) {
            return spent.getOrDefault(node.key.getClass(), 0L) <= ALLOWANCE;
        }
    }

    /** Unwinds a refresh whose turn is over. It is an {@link Error} so that no computation catches it. */
    private static final class Pause extends Error {

        private static final long serialVersionUID = 1;

        Pause() {
            super(null, null, false, false);
        }
    }

    private static final class Node<T> {

        private final Key<T> key;
        private final Set<Node<?>> readers = HashSet.newHashSet(1);
        private final List<Observer<T>> observers = new ArrayList<>(0);
        private List<Node<?>> reads = List.of();
        private Result<T> result;
        private State state = State.CURRENT;
        private Watch input = Watch.NONE;
        private @Nullable Account account;
        private @Nullable Account payer;
        private long work;
        private long bytes;
        private boolean freed;

        Node(Key<T> key) {
            this.key = key;
            // A derived value is computed before anything reads it.
            this.result = key instanceof Derived<T> ? Result.failed("not computed yet") : Result.waitingFor(key);
        }

        Account account() {
            if (account == null) {
                account = new Account();
            }
            return account;
        }

        void charge(Account to, long spent) {
            payer = to;
            work = spent;
            to.spent.merge(key.getClass(), spent, Long::sum);
        }

        void refund() {
            if (payer != null) {
                payer.spent.merge(key.getClass(), -work, Long::sum);
                payer = null;
            }
        }
    }

    private static final class Observer<T> {

        private final Consumer<Result<T>> listener;
        private @Nullable Result<T> delivered;

        Observer(Consumer<Result<T>> listener) {
            this.listener = listener;
        }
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
        } else if (current.covers(node)) {
            watch(node, current);
        } else {
            node.result = skip(node);
        }
        nodes.put(key, node);
        return node;
    }

    private <T> void watch(Node<T> input, Account payer) {
        skipped.remove(input);
        input.charge(payer, INPUT_WORK);
        input.input = inputs.watch(input.key, result -> set(input, result));
    }

    private <T> Result<T> skip(Node<T> node) {
        skipped.add(node);
        return Result.oversized(SKIPPED);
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
        List<Node<?>> due = List.copyOf(outdated);
        outdated.clear();
        due.forEach(this::deliver);
        // Freeing comes last, so that an input that moves from one reader to another is not fetched again.
        for (Node<?> node = possiblyUnused.poll(); node != null; node = possiblyUnused.poll()) {
            if (!node.freed && node.readers.isEmpty() && node.observers.isEmpty()) {
                node.freed = true;
                nodes.remove(node.key);
                replaceReads(node, List.of());
                node.input.close();
                forgetWork(node);
                resize(node, 0);
            }
        }
        List.copyOf(skipped).forEach(this::retrySkipped);
        if (!outdated.isEmpty()) {
            schedule();
        }
        if (!starved.isEmpty()) {
            memory.await(onRelease);
        }
        if (heldBytes < heldBefore) {
            memory.released();
        }
    }

    private void retrySkipped(Node<?> node) {
        Account payer = node.state == State.CURRENT ? findPayer(node) : null;
        if (payer == null) {
            return;
        }
        if (node.key instanceof Derived<?>) {
            invalidate(node);
        } else {
            watch(node, payer);
        }
    }

    private void retryStarved() {
        long claimed = 0;
        for (Map.Entry<Node<?>, Long> entry : starved.entrySet()) {
            long size = entry.getValue();
            if (memory.fits(size, claimed)) {
                claimed += size;
                invalidate(entry.getKey());
            }
        }
        schedule();
    }

    private void invalidate(Node<?> node) {
        node.state = State.DIRTY;
        markReaders(node, State.SUSPECT);
    }

    private void forgetWork(Node<?> node) {
        starved.remove(node);
        skipped.remove(node);
        node.refund();
    }

    /** Returns the account of any observed value that depends on a node and can still pay for it. */
    private static @Nullable Account findPayer(Node<?> node) {
        Set<Node<?>> seen = new HashSet<>();
        Queue<Node<?>> pending = new ArrayDeque<>();
        for (Node<?> next = node; next != null; next = pending.poll()) {
            if (!next.observers.isEmpty() && next.account().covers(node)) {
                return next.account();
            }
            next.readers.stream().filter(seen::add).forEach(pending::add);
        }
        return null;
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
        current = node.account();
        // Turns get longer, so that a refresh ends even if its inputs change during every pause.
        leftInTurn = TURN * (current.pauses + 1);
        try {
            refresh(node);
        } catch (Pause pause) {
            current.pauses++;
            outdated.add(node);
            return;
        }
        current.pauses = 0;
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
        if (leftInTurn <= 0) {
            throw new Pause();
        }
        computations++;
        node.state = State.COMPUTING;
        RecordingReader reader = new RecordingReader(node.reads);
        Result<T> result;
        try {
            result = computeWithinLimits(node, reader);
        } catch (Pause pause) {
            // Keep the new reads and the old ones alive, so that the next turn does not compute them again.
            replaceReads(
                    node,
                    Stream.concat(reader.reads.stream(), node.reads.stream())
                            .distinct()
                            .toList());
            node.state = State.DIRTY;
            throw pause;
        }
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
        forgetWork(node);
        Account payer = current.covers(node) ? current : findPayer(node);
        Meter meter = new Meter(payer == null ? REDUCED_LIMIT : Meter.LIMIT);
        Result<T> result = compute((Derived<T>) node.key, reader, meter);
        leftInTurn -= meter.spent();
        if (payer != null) {
            node.charge(payer, meter.spent());
        }
        if (result instanceof Result.Available<T>(T value)) {
            long bytes = Derived.retainedBytes(value, meter);
            if (resize(node, bytes)) {
                return result;
            }
            starved.put(node, bytes);
            result = Result.oversized(memory.error());
        } else if (payer == null && meter.stopped()) {
            result = skip(node);
        } else if (meter.starved()) {
            starved.put(node, 0L);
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
        } catch (Pause pause) {
            throw pause;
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
