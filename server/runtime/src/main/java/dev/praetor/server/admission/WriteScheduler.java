package dev.praetor.server.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.state.precondition.Fact;
import dev.praetor.state.table.HeapSize;
import dev.praetor.state.table.StateReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two writes from being in flight together if one can contradict a fact that the other relies on. The later write
 * waits, and all other writes start at once.
 *
 * <p>A write waits only for earlier or started writes, and a started write never waits, so there is no deadlock.
 * Thread-safe. This object's lock also guards the fields of each {@link Write}, and is never held while a write runs.
 */
final class WriteScheduler {

    /** The memory of a waiting write besides its request: its call, replies and facts. */
    private static final int WRITE_BYTES = 4_096;

    private final Supplier<? extends StateReader> state;
    private final Executor executor;
    private final long maxWaitingBytes;

    /** The facts that started and waiting writes rely on. */
    @GuardedBy("this")
    private final FactIndex<Write> reliedOn = new FactIndex<>();

    /** The facts that started and waiting writes can change. */
    @GuardedBy("this")
    private final FactIndex<Write> established = new FactIndex<>();

    /** Started writes whose effects are not derived yet, because no write relies on anything. */
    @GuardedBy("this")
    private final Set<Write> unindexed = new LinkedHashSet<>();

    @GuardedBy("this")
    private long arrivals;

    @GuardedBy("this")
    private long waitingBytes;

    /** One write, from its arrival until {@link #finish}. */
    static final class Write {
        private final Object request;
        private final @Nullable Function<StateReader, List<Fact>> reliesOn;
        private final Supplier<List<Fact>> deriveEffects;
        private final Consumer<Write> action;
        private final List<Write> waiters = new ArrayList<>();
        private Collection<Fact> facts = List.of();
        private List<Fact> effects = List.of();
        private long arrival;
        private long waitingBytes;
        private boolean started;

        /**
         * @param reliesOn null for a write without a precondition
         * @param action starts the write; must not throw, and must lead to a call of {@link #finish}
         */
        Write(
                Object request,
                @Nullable Function<StateReader, List<Fact>> reliesOn,
                Supplier<List<Fact>> effects,
                Consumer<Write> action) {
            this.request = request;
            this.reliesOn = reliesOn;
            this.deriveEffects = effects;
            this.action = action;
        }
    }

    /** @param executor starts the writes that had to wait */
    WriteScheduler(Supplier<? extends StateReader> state, Executor executor, long maxWaitingBytes) {
        this.maxWaitingBytes = maxWaitingBytes;
        this.state = state;
        this.executor = executor;
    }

    /** Starts a write now or later. Returns false, and drops the write, if it must wait and there is no room. */
    boolean submit(Write write) {
        synchronized (this) {
            if (write.reliesOn == null && waitingBytes == 0 && reliedOn.isEmpty()) {
                write.started = true;
                unindexed.add(write);
            } else {
                for (Write started : unindexed) {
                    indexEffects(started);
                }
                unindexed.clear();
                indexEffects(write);
                write.arrival = ++arrivals;
                Write blocker = startOrFindBlocker(write);
                if (blocker != null) {
                    return enqueue(write, blocker);
                }
            }
        }
        write.action.accept(write);
        return true;
    }

    @GuardedBy("this")
    private boolean enqueue(Write write, Write blocker) {
        if (waitingBytes >= maxWaitingBytes) {
            forget(write);
            return false;
        }
        write.waitingBytes = WRITE_BYTES + HeapSize.of(write.request);
        waitingBytes += write.waitingBytes;
        blocker.waiters.add(write);
        return true;
    }

    /** Ends a started write. Its commands must be in the published state, or unable to commit in this term. */
    void finish(Write write) {
        synchronized (this) {
            forget(write);
            if (write.waiters.isEmpty()) {
                return;
            }
        }
        executor.execute(() -> startWaiters(write).forEach(next -> next.action.accept(next)));
    }

    @GuardedBy("this")
    private void forget(Write write) {
        unindexed.remove(write);
        reliedOn.remove(write.facts, write);
        established.remove(write.effects, write);
    }

    @GuardedBy("this")
    private void indexEffects(Write write) {
        write.effects = write.deriveEffects.get();
        established.add(write.effects, write);
    }

    private synchronized List<Write> startWaiters(Write finished) {
        List<Write> started = new ArrayList<>();
        Queue<Write> candidates = new ArrayDeque<>(finished.waiters);
        finished.waiters.clear();
        for (Write next = candidates.poll(); next != null; next = candidates.poll()) {
            Write blocker = startOrFindBlocker(next);
            if (blocker != null) {
                blocker.waiters.add(next);
            } else {
                waitingBytes -= next.waitingBytes;
                started.add(next);
                // Its facts were just derived again, so the writes that wait for it may no longer conflict with it.
                candidates.addAll(next.waiters);
                next.waiters.clear();
            }
        }
        return started;
    }

    @GuardedBy("this")
    private @Nullable Write startOrFindBlocker(Write write) {
        Set<Fact> facts = new LinkedHashSet<>();
        if (write.reliesOn != null) {
            facts.addAll(currentFacts(write.reliesOn));
            facts.add(Fact.EVERYTHING);
        }
        Predicate<Write> ahead = other -> other.started || other.arrival < write.arrival;
        Write blocker = established.findContradiction(facts, ahead);
        if (blocker == null) {
            blocker = reliedOn.findContradiction(write.effects, ahead);
        }
        if (blocker == null) {
            reliedOn.remove(write.facts, write);
            write.started = true;
        } else {
            // Keep protecting the facts of earlier attempts too. Otherwise, writes that switch a row back and forth
            // between two values could overtake this write forever.
            facts.addAll(write.facts);
        }
        write.facts = facts;
        reliedOn.add(facts, write);
        return blocker;
    }

    private List<Fact> currentFacts(Function<StateReader, List<Fact>> reliesOn) {
        try {
            return reliesOn.apply(state.get());
        } catch (MemoryLimitException installingSnapshot) {
            // Only a follower has no readable state, and its writes fail when they start.
            return List.of();
        }
    }
}
