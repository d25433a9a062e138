package dev.praetor.server.endpoint.removal;

import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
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
    private final TaskSchedule schedule;

    private long term;

    /**
     * @param executor the leader's executor, which runs one task at a time
     */
    public RemovalReaper(String datacenter, Consensus consensus, ExpiryClock clock, Timers timers, Executor executor) {
        this.datacenter = datacenter;
        this.consensus = consensus;
        this.writes = new LeaderWrites(consensus);
        this.clock = clock;
        this.schedule = new TaskSchedule(timers, executor);
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        schedule.after(INTERVAL, this::reap);
    }

    private void reap() {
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
        schedule.after(INTERVAL, this::reap);
    }

    @Override
    public void stop() {
        schedule.cancel();
    }
}
