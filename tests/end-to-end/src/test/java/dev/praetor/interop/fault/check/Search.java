package dev.praetor.interop.fault.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a linearization of one part's operations: an order that is consistent with every response and with real
 * time. Owned by one thread; single use.
 *
 * <p>Uses the algorithm of Wing and Gong ("Testing and verifying concurrent objects", 1993) with Lowe's memoization
 * ("Testing for linearizability", 2017). Each step chooses an operation that began before any remaining operation
 * ended, applies it to the state and removes it. If no choice fits, the search backtracks. A combination of chosen
 * operations and state is never explored twice. Two optimizations keep it fast when servers fail:
 *
 * <ul>
 *   <li>An operation that changed nothing and fits the current state is placed without trying alternatives, because it
 *       cannot rule out any later operation.
 *   <li>An operation without a response may take effect at any later time, or never. It is tried last, and the search
 *       ends once all completed operations are placed.
 * </ul>
 *
 * @param <S> the state type
 * @param <I> the request type
 * @param <O> the response type
 */
final class Search<S, I, O> {

    private static final int CLOCK_INTERVAL = 1024;

    private final Model<S, I, O> model;
    private final long deadlineNanos;
    private final long maxStates;

    /** Operations with a response, sorted by call time. */
    private final List<Operation<I, O>> completed = new ArrayList<>();

    /** Operations without a response, sorted by call time. */
    private final List<Operation<I, O>> open = new ArrayList<>();

    /**
     * A doubly linked list of events. {@code 2 * number} is a call, {@code 2 * number + 1} is its return, and the last
     * element is the sentinel.
     */
    private final int[] next;

    private final int[] previous;
    private final int end;
    private final Set<Seen<S>> seen = new HashSet<>();
    private final long[] chosen;
    private final Deque<Choice<S>> choices = new ArrayDeque<>();
    private List<Operation<I, O>> longest = List.of();
    private int longestPlaced = -1;

    /** The outcome of a search. */
    enum End {
        FOUND,
        NONE,
        GIVEN_UP
    }

    /** A state and the set of operations that led to it. */
    private record Seen<S>(long[] chosen, S state) {

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Seen<?>(long[] otherChosen, Object otherState)
                    && Arrays.equals(chosen, otherChosen)
                    && state.equals(otherState);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(chosen) + state.hashCode();
        }
    }

    /**
     * A placed operation.
     *
     * @param number the index of the operation, with open operations numbered after completed operations
     * @param before the state it was applied to
     * @param forced whether alternatives can be skipped when backtracking
     */
    private record Choice<S>(int number, S before, boolean forced) {}

    /**
     * @param deadlineNanos the {@link System#nanoTime} at which the search gives up
     * @param maxStates the number of memoized states at which the search gives up
     */
    Search(Model<S, I, O> model, List<Operation<I, O>> operations, long deadlineNanos, long maxStates) {
        this.model = model;
        this.deadlineNanos = deadlineNanos;
        this.maxStates = maxStates;
        operations.stream()
                .sorted(Comparator.comparingLong(Operation::callNanos))
                .filter(operation -> operation.completed() || !model.isReadOnly(operation.input(), null))
                .forEach(operation -> (operation.completed() ? completed : open).add(operation));
        end = 2 * completed.size();
        next = new int[end + 1];
        previous = new int[end + 1];
        chosen = new long[(completed.size() + open.size() + 63) / 64];
        link();
    }

    private void link() {
        List<Integer> events = new ArrayList<>();
        for (int event = 0; event < end; event++) {
            events.add(event);
        }
        // Calls sort first on ties, so the operations overlap and a coarse clock causes no false violations.
        events.sort(Comparator.comparingLong(this::time).thenComparingInt(event -> event % 2));
        int last = end;
        for (int event : events) {
            next[last] = event;
            previous[event] = last;
            last = event;
        }
        next[last] = end;
        previous[end] = last;
    }

    private long time(int event) {
        Operation<I, O> operation = completed.get(event / 2);
        return event % 2 == 0 ? operation.callNanos() : operation.returnNanos();
    }

    /** Returns the number of states visited. */
    long states() {
        return seen.size();
    }

    /** Returns the longest partial order found, for use when no complete order exists. */
    List<Operation<I, O>> longest() {
        return longest;
    }

    End run() {
        S state = model.initial();
        int remaining = completed.size();
        int event = next[end];
        int openNumber = 0;
        long steps = 0;
        while (remaining > 0) {
            if (++steps % CLOCK_INTERVAL == 0 && System.nanoTime() > deadlineNanos || seen.size() > maxStates) {
                return End.GIVEN_UP;
            }
            int number = event % 2 == 0 && event != end ? event / 2 : openCandidate(openNumber);
            if (number < 0) {
                recordLongest(completed.size() - remaining);
                Choice<S> back = revert();
                if (back == null) {
                    return End.NONE;
                }
                state = back.before();
                remaining = completed.size() - placedCompleted;
                event = back.number() < completed.size() ? next[2 * back.number()] : firstReturn();
                openNumber = back.number() < completed.size() ? 0 : back.number() - completed.size() + 1;
                continue;
            }
            S after = model.step(
                    state, operation(number).input(), operation(number).output());
            boolean isOpen = number >= completed.size();
            if (after != null && !(isOpen && after.equals(state)) && isNew(number, after)) {
                choices.push(new Choice<>(
                        number,
                        state,
                        model.isReadOnly(
                                operation(number).input(), operation(number).output())));
                place(number);
                state = after;
                remaining = completed.size() - placedCompleted;
                event = next[end];
                openNumber = 0;
            } else if (isOpen) {
                openNumber = number - completed.size() + 1;
            } else {
                event = next[event];
            }
        }
        return End.FOUND;
    }

    private int placedCompleted;

    private Operation<I, O> operation(int number) {
        return number < completed.size() ? completed.get(number) : open.get(number - completed.size());
    }

    /**
     * Returns the next unplaced open operation, starting at {@code from}, that began before the earliest remaining
     * return, or -1 if there is none.
     */
    private int openCandidate(int from) {
        long bound = time(firstReturn());
        for (int candidate = from; candidate < open.size(); candidate++) {
            if (open.get(candidate).callNanos() > bound) {
                return -1;
            }
            int number = completed.size() + candidate;
            if ((chosen[number / 64] & 1L << number) == 0) {
                return number;
            }
        }
        return -1;
    }

    private int firstReturn() {
        int event = next[end];
        while (event % 2 == 0) {
            event = next[event];
        }
        return event;
    }

    private boolean isNew(int number, S after) {
        long[] with = chosen.clone();
        with[number / 64] |= 1L << number;
        return seen.add(new Seen<>(with, after));
    }

    private void place(int number) {
        chosen[number / 64] |= 1L << number;
        if (number < completed.size()) {
            placedCompleted++;
            unlink(2 * number);
            unlink(2 * number + 1);
        }
    }

    private @Nullable Choice<S> revert() {
        while (!choices.isEmpty()) {
            Choice<S> choice = choices.pop();
            int number = choice.number();
            chosen[number / 64] &= ~(1L << number);
            if (number < completed.size()) {
                placedCompleted--;
                relink(2 * number + 1);
                relink(2 * number);
            }
            if (!choice.forced()) {
                return choice;
            }
        }
        return null;
    }

    private void unlink(int event) {
        next[previous[event]] = next[event];
        previous[next[event]] = previous[event];
    }

    private void relink(int event) {
        next[previous[event]] = event;
        previous[next[event]] = event;
    }

    private void recordLongest(int placed) {
        if (placed > longestPlaced) {
            longestPlaced = placed;
            List<Operation<I, O>> order = new ArrayList<>();
            choices.descendingIterator().forEachRemaining(choice -> order.add(operation(choice.number())));
            longest = order;
        }
    }
}
