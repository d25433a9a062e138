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
 * The places in a journal at which the time jumped: this server's clock was set, or the leaders' stamps went back. They
 * decide which times still name one index. Owned by its {@link Manifest}.
 */
final class ClockSteps {

    private static final int MAX_STEPS = 64;

    /** Times before a step may be wrong by its size. That is negligible at this many times the distance. */
    private static final int PRECISION = 100;

    /** Skew between servers and routine NTP corrections stay within this many milliseconds. */
    private static final long MINOR_MILLIS = 10_000;

    /** After the command with this index, the time changed from one value to another, in epoch milliseconds. */
    record Step(@Unsigned long index, long from, long to) {

        boolean undoes(Step earlier) {
            return Math.abs(to - from + earlier.to - earlier.from) <= StepDetector.TOLERANCE_MILLIS;
        }

        boolean isMinor() {
            return Math.abs(to - from) <= MINOR_MILLIS;
        }

        /** A minor step matters only to a point so recent that the error could be most of its age. */
        boolean isNegligibleAt(long age) {
            return isMinor() && age >= 2 * Math.abs(to - from);
        }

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

    /** Returns the time of a command. It hides small differences between clocks, but follows a corrected clock. */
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

    /** Merging two steps rejects all times between them, so those that cannot make an old time ambiguous go first. */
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
     * Returns where to look for a time.
     *
     * @param distrustNow whether to reject a time before a recent forward step, which may also have been a suspension
     * @param unreliable creates the error for a step that makes the time ambiguous
     */
    Bounds bounds(long millis, long now, boolean distrustNow, Function<Step, HistoryException> unreliable) {
        @Unsigned long low = 0;
        @Unsigned long high = Long.MAX_VALUE;
        Deque<Step> remaining = new ArrayDeque<>(steps);
        remaining.removeIf(step -> step.isNegligibleAt(now - millis));
        while (!remaining.isEmpty()) {
            Step step = remaining.removeFirst();
            if (!remaining.isEmpty() && remaining.getFirst().undoes(step) && step.from() <= now) {
                // The clock was wrong only in between.
                Step correction = remaining.removeFirst();
                if (millis < step.from()) {
                    high = Math.min(high, step.index());
                } else if (millis >= correction.to()) {
                    low = correction.index();
                } else if (step.mattersAt(now - millis)) {
                    throw unreliable.apply(step);
                }
            } else if (step.to() < step.from()) {
                // The clock showed these times twice. The first run is known to be wrong while it is in the future.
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
