package dev.praetor.server.endpoint.coordinate;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.coordinate.CoordinateBatch;
import dev.praetor.state.command.Command;
import dev.praetor.state.coordinate.CoordinateTables;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches coordinate updates, keeping the latest per node and segment (semantics.md 7.2). Unchanged coordinates are
 * skipped. Updates lost in a leader change are not retried, because nodes resend them periodically. Thread-safe.
 */
public final class CoordinateUpdates {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.coordinate");

    /** The maximum number of coordinates per log entry. */
    private static final int MAX_BATCH_SIZE = 128;

    /** The maximum number of log entries per period. Further updates are dropped. */
    private static final int MAX_BATCHES = 5;

    private final Consensus consensus;
    private final Timers timers;
    private final Duration period;

    @GuardedBy("this")
    private final Map<NodeSegment, Coordinate> pending = new LinkedHashMap<>();

    @GuardedBy("this")
    private boolean scheduled;

    @GuardedBy("this")
    private long discarded;

    private record NodeSegment(String node, String segment) {}

    /**
     * @param period the delay between the first pending update and the write
     */
    public CoordinateUpdates(Consensus consensus, Timers timers, Duration period) {
        this.consensus = consensus;
        this.timers = timers;
        this.period = period;
    }

    /** Returns this server's latest state. */
    StateReader state() {
        return consensus.snapshot();
    }

    /** Queues a coordinate for the next write. */
    public void add(Coordinate coordinate) {
        NodeSegment key = new NodeSegment(Names.lower(coordinate.node()), coordinate.segment());
        boolean changed = isNew(coordinate);
        synchronized (this) {
            if (!changed) {
                pending.remove(key);
                return;
            }
            if (pending.size() >= MAX_BATCH_SIZE * MAX_BATCHES && !pending.containsKey(key)) {
                discarded++;
                return;
            }
            pending.put(key, coordinate);
            if (scheduled) {
                return;
            }
            scheduled = true;
        }
        timers.schedule(period, this::write);
    }

    private void write() {
        List<Coordinate> updates;
        long dropped;
        synchronized (this) {
            scheduled = false;
            updates = new ArrayList<>(pending.values());
            pending.clear();
            dropped = discarded;
            discarded = 0;
        }
        if (dropped > 0) {
            LOG.atWarn().addKeyValue("number_discarded", dropped).log("Discarded coordinate updates");
        }
        for (int from = 0; from < updates.size(); from += MAX_BATCH_SIZE) {
            write(updates.subList(from, Math.min(from + MAX_BATCH_SIZE, updates.size())));
        }
    }

    private boolean isNew(Coordinate coordinate) {
        return !CoordinateTables.of(consensus.snapshot(), coordinate.node()).contains(coordinate);
    }

    private void write(List<Coordinate> batch) {
        Command command = new Command(MessageType.COORDINATES, new CoordinateBatch(batch));
        consensus.apply(command, Consensus.ANY_TERM).whenDone(CoordinateUpdates::log);
    }

    private static void log(Outcome<Submission> outcome) {
        String error = Submission.error(outcome);
        if (!error.isEmpty()) {
            LOG.atWarn().addKeyValue("error", error).log("Batch update failed");
        }
    }
}
