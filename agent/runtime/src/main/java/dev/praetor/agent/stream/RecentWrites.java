package dev.praetor.agent.stream;

import dev.praetor.model.request.MinIndex;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    private record Write(long sequence, long forgetAt, long index, List<WriteTarget> targets) {}

    /**
     * Whether a state of a view may lack a write.
     *
     * @param sequence the last write that was considered
     * @param pendingUntil the time from which the state may be served
     */
    record Verdict(long index, long sequence, long pendingUntil) {}

    /** Oldest first. */
    private volatile List<Write> writes = List.of();

    private volatile long highestIndex;
    private volatile long leaderUntil;

    RecentWrites(long now) {
        leaderUntil = now;
    }

    /** @param index the index at which the write is visible, or 0 if that is unknown */
    synchronized void add(List<WriteTarget> targets, long index, long now) {
        List<Write> kept = new ArrayList<>(writes);
        long sequence = kept.isEmpty() ? 1 : kept.getLast().sequence() + 1;
        kept.removeIf(write -> write.forgetAt() - now <= 0);
        if (kept.size() == MAX_WRITES) {
            kept.removeFirst();
            Write next = kept.getFirst();
            kept.set(0, new Write(next.sequence(), next.forgetAt(), 0, List.of(WriteTarget.EVERYTHING)));
        }
        highestIndex = kept.isEmpty() ? index : Math.max(highestIndex, index);
        if (index == 0) {
            leaderUntil = now + LEADER_READS.toNanos();
        }
        kept.add(new Write(
                sequence,
                now + StreamContact.MAX_AGE.toNanos(),
                index,
                targets.size() > MAX_TARGETS ? List.of(WriteTarget.EVERYTHING) : targets));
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

    /** Returns the options that make a server's result include the writes, or {@code null} if there are none. */
    @Nullable
    QueryOptions including(QueryOptions stale, long now) {
        List<Write> all = writes;
        if (leaderUntil - now > 0) {
            return QueryOptionsBuilder.from(stale).allowStale(false).build();
        }
        long index = highestIndex;
        return index == 0 || all.isEmpty() || all.getLast().forgetAt() - now <= 0
                ? null
                : QueryOptionsBuilder.from(stale)
                        .minAppliedIndex(new MinIndex(index))
                        .build();
    }
}
