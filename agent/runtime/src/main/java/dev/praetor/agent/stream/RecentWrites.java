package dev.praetor.agent.stream;

import dev.praetor.model.request.MinIndex;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The catalog writes that this agent has just made, which its next reads must show. A write is forgotten after
 * {@link StreamContact#MAX_AGE}, because a view that is served by then was confirmed after the write. Takes the time as
 * an argument, in nanoseconds. Thread-safe.
 */
final class RecentWrites {

    /** The maximum number of writes, and of targets per write. Beyond either, a write affects every view. */
    private static final int MAX_WRITES = 512;

    private static final int MAX_TARGETS = 16;

    /** How long reads go to the leader after a write whose index is unknown. Followers apply it much sooner. */
    private static final Duration LEADER_READS = Duration.ofSeconds(2);

    /** @param index 0 if the server did not report it, as Consul's never do */
    private record Write(long sequence, long madeAt, long index, List<WriteTarget> targets) {

        long forgetAt() {
            return madeAt + StreamContact.MAX_AGE.toNanos();
        }
    }

    /**
     * Whether a state of a view may lack a write.
     *
     * @param sequence the last write that was considered
     * @param pendingUntil the time from which the state may be served
     */
    record Verdict(long index, long sequence, long pendingUntil) {}

    /** Oldest first. */
    private volatile List<Write> writes = List.of();

    /** @param index the index at which the write is visible, or 0 if that is unknown */
    synchronized void add(List<WriteTarget> targets, long index, long now) {
        List<Write> kept = new ArrayList<>(writes);
        long sequence = kept.isEmpty() ? 1 : kept.getLast().sequence() + 1;
        kept.removeIf(write -> write.forgetAt() - now <= 0);
        if (kept.size() == MAX_WRITES) {
            Write first = kept.removeFirst();
            Write next = kept.getFirst();
            long both = first.index() == 0 || next.index() == 0 ? 0 : Math.max(first.index(), next.index());
            kept.set(0, new Write(next.sequence(), next.madeAt(), both, List.of(WriteTarget.EVERYTHING)));
        }
        kept.add(new Write(
                sequence, now, index, targets.size() > MAX_TARGETS ? List.of(WriteTarget.EVERYTHING) : targets));
        writes = kept;
    }

    /** @param previous the last verdict on this view, so that each write is compared with each state only once */
    Verdict judge(String service, KnownInstances state, @Nullable Verdict previous, long now) {
        List<Write> all = writes;
        Verdict known =
                previous != null && previous.index() == state.index() ? previous : new Verdict(state.index(), 0, now);
        if (all.isEmpty() || all.getLast().sequence() == known.sequence()) {
            return known;
        }
        long pendingUntil = known.pendingUntil();
        for (Write write : all.reversed()) {
            if (write.sequence() <= known.sequence() || write.forgetAt() - now <= 0) {
                break;
            }
            if ((write.index() == 0 || write.index() > state.index())
                    && write.targets().stream().anyMatch(target -> target.affects(service, state.instances()))) {
                pendingUntil = write.forgetAt();
                break;
            }
        }
        return new Verdict(state.index(), all.getLast().sequence(), pendingUntil);
    }

    /**
     * Returns the options that make a server's result include the writes with a selected target, or {@code null} if
     * there are none.
     */
    @Nullable
    QueryOptions including(Predicate<WriteTarget> selected, QueryOptions stale, long now) {
        long index = 0;
        for (Write write : writes) {
            if (write.forgetAt() - now <= 0 || write.targets().stream().noneMatch(selected)) {
                continue;
            }
            if (write.index() == 0 && now - write.madeAt() < LEADER_READS.toNanos()) {
                return QueryOptionsBuilder.from(stale).allowStale(false).build();
            }
            index = Math.max(index, write.index());
        }
        return index == 0
                ? null
                : QueryOptionsBuilder.from(stale)
                        .minAppliedIndex(new MinIndex(index))
                        .build();
    }
}
