package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Limits how many watched services load at a time, so that other requests wait behind only a few. The package's design
 * note has the rules. Each entry belongs to a view or an open request, whose limits bound the queue.
 *
 * <p>Thread-safe. The lock is not held during callbacks.
 */
final class LoadQueue {

    /** The number of concurrent loads from the agent's own datacenter. */
    static final int LOCAL_LIMIT = 8;

    /** The same for each other datacenter, whose loads spend most of their time on the network. */
    static final int REMOTE_LIMIT = 32;

    /** If none of a datacenter's running loads finishes for this long, they no longer count. */
    static final Duration STALL_TIMEOUT = Duration.ofMillis(500);

    /** The timeout passes in this many steps, so that a busy or paused agent does not mistake its own delay for a stall. */
    private static final int STALL_STEPS = 10;

    private final Timers timers;

    /** Without a server, each load fails as it starts, and would start the next one recursively. */
    private final Executor starter = SerialExecutor.draining("stream_open", Runnable::run);

    /** Has only the datacenters with unfinished loads. */
    @GuardedBy("this")
    private final Map<String, Lane> lanes = new HashMap<>();

    /** The loads of one datacenter. Guarded by the enclosing object's lock. */
    private static final class Lane {
        final Set<Load> running = new HashSet<>();
        final SequencedSet<Load> urgent = new LinkedHashSet<>();
        final SequencedSet<Load> waiting = new LinkedHashSet<>();
        boolean checkScheduled;

        /** The steps since a running load finished. */
        int quietSteps;

        boolean hasQueued() {
            return !urgent.isEmpty() || !waiting.isEmpty();
        }
    }

    /** One download of a service's instances. Guarded by the lock of its queue. */
    static final class Load {
        private final String datacenter;
        private final Runnable start;
        private boolean finished;

        /** @param datacenter empty for the agent's own */
        Load(String datacenter, Runnable start) {
            this.datacenter = datacenter;
            this.start = start;
        }
    }

    LoadQueue(Timers timers) {
        this.timers = timers;
    }

    /** Sends a query when its turn comes. */
    <T> Reply<T> submit(String datacenter, Supplier<Reply<T>> query) {
        PendingReply<Boolean> turn = new PendingReply<>();
        Load load = new Load(datacenter, () -> turn.succeed(true));
        Reply<T> reply = turn.then(_ -> query.get()).whenEnded(() -> finish(load));
        add(load);
        return reply;
    }

    /** Starts a load when its turn comes, possibly before this returns. The caller must {@link #finish} it. */
    void add(Load load) {
        List<Load> admitted;
        synchronized (this) {
            if (load.finished) {
                return;
            }
            Lane lane = lanes.computeIfAbsent(load.datacenter, _ -> new Lane());
            lane.waiting.add(load);
            admitted = admit(load.datacenter, lane, limitOf(load.datacenter));
        }
        start(admitted);
    }

    /** Moves a waiting load ahead of those that only blocking queries need. */
    synchronized void prioritize(Load load) {
        Lane lane = lanes.get(load.datacenter);
        if (lane != null && lane.waiting.remove(load)) {
            lane.urgent.add(load);
        }
    }

    /** Removes a load that has completed, has failed or is no longer needed. Idempotent. */
    void finish(Load load) {
        List<Load> admitted;
        synchronized (this) {
            load.finished = true;
            Lane lane = lanes.get(load.datacenter);
            if (lane == null) {
                return;
            }
            lane.urgent.remove(load);
            lane.waiting.remove(load);
            if (lane.running.remove(load)) {
                lane.quietSteps = 0;
            }
            admitted = admit(load.datacenter, lane, limitOf(load.datacenter));
        }
        start(admitted);
    }

    /** Replaces stalled loads with twice as many, because any number of the next ones may hang too. */
    private void checkForStall(String datacenter, Lane lane) {
        List<Load> admitted;
        synchronized (this) {
            lane.checkScheduled = false;
            if (!lane.hasQueued()) {
                return;
            }
            int limit = limitOf(datacenter);
            if (++lane.quietSteps == STALL_STEPS) {
                limit = 2 * lane.running.size();
                lane.running.clear();
                lane.quietSteps = 0;
            }
            admitted = admit(datacenter, lane, limit);
        }
        start(admitted);
    }

    private static int limitOf(String datacenter) {
        return datacenter.isEmpty() ? LOCAL_LIMIT : REMOTE_LIMIT;
    }

    @GuardedBy("this")
    private List<Load> admit(String datacenter, Lane lane, int limit) {
        List<Load> admitted = new ArrayList<>();
        while (lane.hasQueued() && lane.running.size() < limit) {
            Load next = (lane.urgent.isEmpty() ? lane.waiting : lane.urgent).removeFirst();
            lane.running.add(next);
            admitted.add(next);
        }
        if (lane.running.isEmpty()) {
            lanes.remove(datacenter);
        } else if (lane.hasQueued() && !lane.checkScheduled) {
            lane.checkScheduled = true;
            timers.schedule(STALL_TIMEOUT.dividedBy(STALL_STEPS), () -> checkForStall(datacenter, lane));
        }
        return admitted;
    }

    private void start(List<Load> admitted) {
        for (Load load : admitted) {
            starter.execute(load.start);
        }
    }
}
