package dev.praetor.server.journal;

import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.StepDetector;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The places in a journal at which the time jumped. Owned by its {@link Manifest}.
 *
 * <p>A request such as {@code ?at=10m} names a point by its time, and the journal must translate that into an index. A
 * search by time works while the records' times rise with their indexes. After a clock is set back, they do not:
 *
 * <pre>
 *  index    10     11     12   |   13     14     15
 *  time   12:00  12:20  12:40  | 12:10  12:30  12:50
 *                              step from 12:40 to 12:10
 * </pre>
 *
 * <p>Here 12:25 could mean index 11 or index 13. Guessing could make a rollback restore the wrong data, so
 * {@link #bounds} either narrows the search to indexes whose times can be trusted, or rejects the time. The user can
 * always pass an index instead. Forcing the times to rise would not work: after one write with next year's date, all
 * records would carry that date for a year.
 *
 * <p>A step is recorded when this server's own clock is set, and when a command's time is more than a second before its
 * predecessor's, as after the election of a leader with a slower clock. The package {@code dev.praetor.server.clock}
 * explains the other uses of time.
 */
final class ClockSteps {

    private static final int MAX_STEPS = 64;

    /**
     * The times before a step may be wrong by the step's size. A lookup accepts them once they precede the step by this
     * multiple of its size, so that the error is at most 1%. For a step of one minute, that is 100 minutes.
     */
    private static final int PRECISION = 100;

    /** Skew between servers and routine NTP corrections stay within this many milliseconds. */
    private static final long MINOR_MILLIS = 10_000;

    /** After the command with this index, the time changed from one value to another, in epoch milliseconds. */
    record Step(@Unsigned long index, long from, long to) {

        /** Whether this step has the same size as an earlier one, in the opposite direction. */
        boolean undoes(Step earlier) {
            return Math.abs(to - from + earlier.to - earlier.from) <= StepDetector.TOLERANCE_MILLIS;
        }

        boolean isMinor() {
            return Math.abs(to - from) <= MINOR_MILLIS;
        }

        /**
         * Whether to ignore this step when looking up a time that is {@code age} milliseconds ago. Steps of a few
         * seconds are routine, so they are ignored once the age is twice their size. After a step of 5 seconds, a
         * lookup of "8 seconds ago" may be rejected, but "10 seconds ago" is not.
         */
        boolean isNegligibleAt(long age) {
            return isMinor() && age >= 2 * Math.abs(to - from);
        }

        /** Whether a time lies before this step, and so close to it that the clock's error matters. */
        boolean distorts(long millis) {
            return millis < to && mattersAt(to - millis);
        }

        boolean mattersAt(long distance) {
            return distance / PRECISION < Math.abs(to - from);
        }
    }

    /** The lowest and highest index that a time can name. Between them, the times of the records can be trusted. */
    record Bounds(@Unsigned long low, @Unsigned long high) {}

    /** In index order. */
    private final List<Step> steps = new ArrayList<>();

    /**
     * Returns the time to record for a command, given that of the previous one. If the clock is behind by up to a
     * second, as is normal after an election, the previous time is repeated so that times do not decrease. A larger
     * fall is kept, because it probably corrects a clock that was ahead.
     */
    static long next(long previous, long millis) {
        return isFall(previous, millis) ? millis : Math.max(previous, millis);
    }

    static boolean isFall(long from, long to) {
        return from - to > StepDetector.TOLERANCE_MILLIS;
    }

    void add(Step step) {
        if (!steps.isEmpty() && steps.getLast().index() == step.index() && step.undoes(steps.getLast())) {
            // Nothing was written with the wrong time.
            steps.removeLast();
            return;
        }
        steps.add(step);
        steps.sort(Comparator.comparingLong(Step::index));
        if (steps.size() > MAX_STEPS) {
            evict();
        }
    }

    /**
     * Makes room for a step. Minor steps and forward steps are dropped first, because they do not make old times
     * ambiguous. If there are none, the two oldest steps are merged, at the cost of rejecting all times between them.
     */
    private void evict() {
        Optional<Step> harmless = steps.stream()
                .filter(Step::isMinor)
                .findFirst()
                .or(() -> steps.stream().filter(step -> step.to() > step.from()).findFirst());
        if (harmless.isPresent()) {
            steps.remove(harmless.get());
        } else {
            Step first = steps.removeFirst();
            Step second = steps.getFirst();
            steps.set(
                    0,
                    new Step(second.index(), Math.max(first.from(), second.from()), Math.min(first.to(), second.to())));
        }
    }

    /** Adds a step if the time fell between two indexes, and no known step explains that. */
    void addIfFell(@Unsigned long index, long from, @Unsigned long nextIndex, long to) {
        if (isFall(from, to)
                && steps.stream()
                        .noneMatch(known -> known.index() >= index
                                && known.index() < nextIndex
                                && known.to() < known.from()
                                && !isFall(known.to(), to))) {
            add(new Step(index, from, to));
        }
    }

    /** Forgets the steps after an index, which belong to another Raft log. */
    void truncate(@Unsigned long index) {
        steps.removeIf(step -> step.index() > index);
    }

    /**
     * Returns the range of indexes in which to search for a time, or throws if a step makes the time ambiguous.
     *
     * @param distrustNow whether to reject a time shortly before a forward step of the last hour. Rollbacks by a
     *     duration need this: if the clock has just jumped a day ahead, "10 minutes ago" is later than every write
     *     before the jump
     * @param unreliable creates the error for the step that makes the time ambiguous
     */
    Bounds bounds(long millis, long now, boolean distrustNow, Function<Step, HistoryException> unreliable) {
        @Unsigned long low = 0;
        @Unsigned long high = Long.MAX_VALUE;
        Deque<Step> remaining = new ArrayDeque<>(steps);
        remaining.removeIf(step -> step.isNegligibleAt(now - millis));
        while (!remaining.isEmpty()) {
            Step step = remaining.removeFirst();
            if (!remaining.isEmpty() && remaining.getFirst().undoes(step) && step.from() <= now) {
                // The next step undid this one, so only the records between the two have wrong times.
                Step correction = remaining.removeFirst();
                if (millis < step.from()) {
                    high = Math.min(high, step.index());
                } else if (millis >= correction.to()) {
                    low = correction.index();
                } else if (step.mattersAt(now - millis)) {
                    throw unreliable.apply(step);
                }
            } else if (step.to() < step.from()) {
                // After a backward step, the times from "to" up to "from" occur twice. While "from" is still in the
                // future, the records before the step are evidently the wrong ones, so the search uses those after it.
                boolean repeated = millis >= step.to() && millis < step.from() && step.from() <= now;
                if (repeated || step.distorts(millis)) {
                    throw unreliable.apply(step);
                }
                low = millis >= step.to() ? step.index() : low;
            } else if (distrustNow
                    && step.distorts(millis)
                    && now >= step.to()
                    && now - step.to() < ExpiryClock.PROBATION.toMillis()) {
                throw unreliable.apply(step);
            }
            if (low > high) {
                throw unreliable.apply(step);
            }
        }
        return new Bounds(low, high);
    }

    void forgetThrough(@Unsigned long index) {
        steps.removeIf(step -> step.index() <= index);
    }

    void addAll(ClockSteps other) {
        steps.addAll(other.steps);
    }

    void write(MsgpackWriter out) {
        out.int32(steps.size());
        for (Step step : steps) {
            out.uint64(step.index());
            out.int64(step.from());
            out.int64(step.to());
        }
    }

    void read(MsgpackReader in) {
        for (int remaining = in.int32(); remaining > 0; remaining--) {
            steps.add(new Step(in.uint64(), in.int64(), in.int64()));
        }
    }
}
