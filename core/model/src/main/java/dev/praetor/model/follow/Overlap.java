package dev.praetor.model.follow;

import dev.praetor.base.Lists;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rows that two results have in common. The parts do not intersect.
 *
 * @param head the number of common rows at the start
 * @param tail the number of common rows at the end
 * @param runs the common rows in between, in the order of the later result; null if they are not omitted
 */
@GoStruct("Overlap")
public record Overlap(
        int head, int tail, @Addition @Nullable List<CommonRun> runs) {

    public static final Overlap NONE = new Overlap(0, 0, null);

    public static <R> Overlap of(List<R> before, List<R> after) {
        int shorter = Math.min(before.size(), after.size());
        int head = 0;
        while (head < shorter && before.get(head).equals(after.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter
                && before.get(before.size() - 1 - tail).equals(after.get(after.size() - 1 - tail))) {
            tail++;
        }
        return new Overlap(head, tail, null);
    }

    /** Also finds the common rows between two changes. The versions of a row have the same name. */
    public static <R> Overlap withRuns(List<R> before, List<R> after, Function<R, String> name) {
        Overlap ends = of(before, after);
        Map<String, Integer> positions = new HashMap<>();
        for (int from = ends.head; from < before.size() - ends.tail; from++) {
            positions.put(name.apply(before.get(from)), from);
        }
        List<CommonRun> runs = new ArrayList<>();
        int end = after.size() - ends.tail;
        for (int to = ends.head; to < end; ) {
            int from = positions.getOrDefault(name.apply(after.get(to)), before.size());
            int length = 0;
            while (to + length < end
                    && from + length < before.size()
                    && before.get(from + length).equals(after.get(to + length))) {
                length++;
            }
            if (length > 0) {
                runs.add(new CommonRun(from, to, length));
            }
            to += Math.max(1, length);
        }
        return new Overlap(ends.head, ends.tail, runs);
    }

    /** Returns the rows of the later result that are not in common. Without runs, it works for the earlier one too. */
    public <R> List<R> middle(List<R> rows) {
        List<R> changed = new ArrayList<>();
        int next = head;
        for (CommonRun run : Lists.orEmpty(runs)) {
            changed.addAll(rows.subList(next, run.to()));
            next = run.to() + run.length();
        }
        changed.addAll(rows.subList(next, rows.size() - tail));
        return changed;
    }

    /** Rebuilds the later result from the earlier one and its own {@link #middle}. */
    public <R> List<R> splice(List<R> before, List<R> middle) {
        List<R> after = new ArrayList<>(before.size() + middle.size());
        after.addAll(before.subList(0, head));
        Iterator<R> changed = middle.iterator();
        for (CommonRun run : Lists.orEmpty(runs)) {
            while (after.size() < run.to()) {
                after.add(changed.next());
            }
            after.addAll(before.subList(run.from(), run.from() + run.length()));
        }
        changed.forEachRemaining(after::add);
        after.addAll(before.subList(before.size() - tail, before.size()));
        return after;
    }
}
