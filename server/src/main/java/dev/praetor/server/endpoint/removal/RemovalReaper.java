package dev.praetor.server.endpoint.removal;

import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes service removal markers that no agent has picked up within a day. State is owned by the leader's executor.
 */
public final class RemovalReaper implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /** The limit per pass, so that other writes are not delayed. */
    private static final int BATCH_SIZE = 100;

    private final String datacenter;
    private final Consensus consensus;
    private final LeaderWrites writes;
    private final ExpiryClock clock;
    private final Timers timers;
    private final Executor executor;
    private Timers.@Nullable Timeout next;
    private long term;
    private boolean leading;

    /**
     * @param executor the leader's executor, which runs one task at a time
     */
    public RemovalReaper(String datacenter, Consensus consensus, ExpiryClock clock, Timers timers, Executor executor) {
        this.datacenter = datacenter;
        this.consensus = consensus;
        this.writes = new LeaderWrites(consensus);
        this.clock = clock;
        this.timers = timers;
        this.executor = executor;
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        leading = true;
        scheduleNext();
    }

    private void scheduleNext() {
        cancelTimer();
        next = timers.schedule(INTERVAL, () -> executor.execute(this::reap));
    }

    private void reap() {
        if (!leading) {
            return;
        }
        Instant now = clock.confirmedNow(ExpiryClock.PROBATION);
        for (SystemMetadataRequest removal :
                RemovalMarks.deleteExpired(consensus.snapshot(), datacenter, now, BATCH_SIZE)) {
            writes.write(
                    term,
                    MessageType.SYSTEM_METADATA,
                    removal,
                    LOG,
                    "failed to delete an expired removal marker",
                    applied -> {});
        }
        scheduleNext();
    }

    @Override
    public void stop() {
        leading = false;
        cancelTimer();
    }

    /** Ensures that there is at most one timer, even if the task restarts during a pass. */
    private void cancelTimer() {
        if (next != null) {
            next.cancel();
        }
    }
}
