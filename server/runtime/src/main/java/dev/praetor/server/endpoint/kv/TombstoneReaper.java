package dev.praetor.server.endpoint.kv;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.kv.Tombstones;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes KV tombstones after their TTL. Until then they keep the index of a list query from going backwards
 * (semantics.md 2.10). Deletions are grouped into steps of the granularity and reaped one step at a time. A new leader
 * gives all existing tombstones the full TTL.
 *
 * <p>State is owned by the leader's executor.
 */
public final class TombstoneReaper implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final String datacenter;
    private final Consensus consensus;
    private final DeletionMark deletions;
    private final LeaderWrites writes;
    private final LeaderObserver observer;
    private final Clock clock;
    private final TaskSchedule schedule;
    private final Supplier<Duration> ttl;
    private final Duration granularity;
    private final ArrayDeque<Step> steps = new ArrayDeque<>();
    private @Unsigned long recordedIndex;
    /** The upper bound on the index of deletions from before this term. */
    private @Unsigned long inheritedIndex;

    private long term;

    /** All deletions up to an index, and when they were recorded. */
    private record Step(long recordedNanos, @Unsigned long index) {}

    /**
     * @param executor the leader's executor, which runs one task at a time
     * @param ttl how long a tombstone is kept
     * @param granularity the precision of the TTL
     */
    public TombstoneReaper(
            String datacenter,
            Consensus consensus,
            DeletionMark deletions,
            LeaderObserver observer,
            Clock clock,
            Timers timers,
            Executor executor,
            Supplier<Duration> ttl,
            Duration granularity) {
        this.datacenter = datacenter;
        this.consensus = consensus;
        this.deletions = deletions;
        this.writes = new LeaderWrites(consensus);
        this.observer = observer;
        this.clock = clock;
        this.schedule = new TaskSchedule(timers, executor);
        this.ttl = ttl;
        this.granularity = granularity;
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        recordedIndex = 0;
        inheritedIndex = consensus.snapshot().index();
        schedule.after(granularity, this::tick);
    }

    @Override
    public void stop() {
        schedule.cancel();
        steps.clear();
    }

    private void tick() {
        long now = clock.nanoTime();
        reap(now);
        @Unsigned long index = Math.max(deletions.newest(), inheritedIndex);
        if (index != recordedIndex) {
            recordedIndex = index;
            steps.add(new Step(now, index));
        }
        schedule.after(granularity, this::tick);
    }

    private void reap(long now) {
        Step last = null;
        for (Step step = steps.peek();
                step != null && now - step.recordedNanos() >= ttl.get().toNanos();
                step = steps.peek()) {
            last = steps.remove();
        }
        if (last == null || !Tombstones.existIn(consensus.snapshot())) {
            return;
        }
        Step reaped = last;
        TombstoneRequest request = new TombstoneRequest(datacenter, "reap", reaped.index(), Responses.NO_TOKEN);
        Executor callbacks = schedule.callbacks();
        writes.write(term, MessageType.TOMBSTONE, request, LOG, "failed to reap tombstones up to index", applied -> {
            observer.recordDuration(LeaderObserver.Work.REAP_TOMBSTONES, clock.nanoTime() - now);
            if (!applied) {
                // Retry on the next tick.
                callbacks.execute(() -> steps.addFirst(reaped));
            }
        });
    }
}
