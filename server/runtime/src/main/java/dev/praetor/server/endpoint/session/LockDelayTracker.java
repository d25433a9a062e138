package dev.praetor.server.endpoint.session;

import dev.praetor.base.Bytes;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.CommitListener;
import dev.praetor.server.endpoint.LockDelays;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.LostLocks;
import dev.praetor.state.precondition.Precondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the lock delay of keys whose session was invalidated (semantics.md 2.9). Each server tracks delays with its
 * own clock, and Raft snapshots carry the remaining time. Written by the apply thread and read by any thread.
 */
public final class LockDelayTracker implements LockDelays, CommitListener {

    private static final Duration MAX_DELAY = Duration.ofSeconds(60);

    private final Clock clock;
    private final Timers timers;
    private final ConcurrentHashMap<Bytes, Long> deadlines = new ConcurrentHashMap<>();

    /**
     * The latest state whose delays have started. A state is published before its listeners run, so the published one
     * can show a free key whose delay is not known here yet.
     */
    private volatile @Nullable StateSnapshot tracked;

    public LockDelayTracker(Clock clock, Timers timers) {
        this.clock = clock;
        this.timers = timers;
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        LostLocks.from(changes).forEach(this::start);
        tracked = snapshot;
    }

    /** A follower that catches up from the leader's snapshot may be the next leader, so it keeps its delays. */
    @Override
    public void replaced(StateSnapshot snapshot) {
        tracked = snapshot;
    }

    @Override
    public void saveLockDelays(Map<Bytes, Duration> delays) {
        deadlines.keySet().forEach(key -> delays.put(key, remaining(key)));
    }

    @Override
    public void loadLockDelays(Map<Bytes, Duration> delays) {
        delays.forEach(this::start);
    }

    /** A holder keeps working until it notices that a restore has taken its lock, so running delays continue too. */
    @Override
    public void restored(StateSnapshot snapshot, Command command) {
        StateSnapshot before = tracked;
        if (before != null) {
            LostLocks.between(before, snapshot).forEach(this::start);
        }
        tracked = snapshot;
    }

    @Override
    public void discarded() {
        tracked = null;
    }

    private void start(Bytes key, Duration delay) {
        Duration applied = delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay;
        Long deadline = clock.nanoTime() + applied.toNanos();
        deadlines.merge(key, deadline, (running, next) -> running - next > 0 ? running : next);
        timers.schedule(applied, () -> deadlines.remove(key, deadline));
    }

    @Override
    public Precondition precondition(List<Bytes> keys, Command command) {
        Precondition holders = Precondition.onHolders(keys, command);
        return new Precondition(
                published -> holders.reliesOn().apply(Objects.requireNonNullElse(tracked, published)),
                holders.effects());
    }

    @Override
    public Duration remaining(Bytes key) {
        Long deadline = deadlines.get(key);
        if (deadline == null) {
            return Duration.ZERO;
        }
        long remainingNanos = deadline - clock.nanoTime();
        return remainingNanos > 0 ? Duration.ofNanos(remainingNanos) : Duration.ZERO;
    }

    /** Returns the number of keys under a lock delay. */
    public int size() {
        return deadlines.size();
    }
}
