package dev.praetor.server.endpoint.acl;

import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.auth.PermissionsFactory;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.tree.Cursor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes tokens within a second of their expiry, so that blocking queries that use them wake up. State is owned by the
 * leader's executor.
 */
public final class TokenReaper implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.acl");
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The limit per command, so that other writes are not delayed. */
    private static final int MAX_BATCH_SIZE = 4096;

    private final Consensus consensus;
    private final LeaderWrites writes;
    private final AclSettings settings;
    private final ExpiryClock clock;
    private final TaskSchedule schedule;

    private long term;

    /**
     * @param executor the leader's executor, which runs one task at a time
     */
    public TokenReaper(Consensus consensus, AclSettings settings, ExpiryClock clock, Timers timers, Executor executor) {
        this.consensus = consensus;
        this.writes = new LeaderWrites(consensus);
        this.settings = settings;
        this.clock = clock;
        this.schedule = new TaskSchedule(timers, executor);
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        if (settings.enabled()) {
            scheduleNext();
        }
    }

    private void scheduleNext() {
        schedule.after(INTERVAL, this::reap);
    }

    private void reap() {
        List<String> expired = expired(clock.now());
        if (expired.isEmpty()) {
            scheduleNext();
            return;
        }
        Executor callbacks = schedule.callbacks();
        writes.write(
                term,
                MessageType.ACL_TOKEN_DELETE,
                new ACLTokenBatchDeleteRequest(expired),
                LOG,
                "error reaping expired ACL tokens",
                _ -> callbacks.execute(this::scheduleNext));
    }

    private List<String> expired(Instant now) {
        List<String> accessors = new ArrayList<>();
        Cursor<ACLToken> byExpiration = consensus
                .snapshot()
                .table(AclTables.TOKENS)
                .rows(AclTables.TOKENS_BY_EXPIRATION)
                .prefix(new byte[0]);
        while (accessors.size() < MAX_BATCH_SIZE
                && byExpiration.next()
                && PermissionsFactory.isExpired(byExpiration.value(), now)) {
            if (clock.hasPassed(Objects.requireNonNull(byExpiration.value().expirationTime()))) {
                accessors.add(byExpiration.value().accessorId());
            }
        }
        return accessors;
    }

    @Override
    public void stop() {
        schedule.cancel();
    }
}
