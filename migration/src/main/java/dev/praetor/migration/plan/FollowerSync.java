package dev.praetor.migration.plan;

import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.model.migration.ConsulServerLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps Consul's sealed servers roughly up to date in the phase {@code active}. Until the operator retires them,
 * clients still use them: they forward writes to Praetor, but serve stale reads from their own state. Safety does not
 * depend on this class, because the seal holds without it.
 *
 * <p>Consul cannot apply Praetor's log, so each server gets a whole snapshot every 30 seconds. A server that was away
 * gets a snapshot before any heartbeat, because a heartbeat would make its old state look recent to clients.
 */
final class FollowerSync {

    private static final long SNAPSHOT_INTERVAL = 30_000;
    private static final long POLL_INTERVAL = 1_000;
    private static final long RETRY_DELAY = 5_000;

    private final Context context;

    /** The servers with a request in flight, or that wait to retry one. */
    private final Set<ConsulServerLog> busy = new HashSet<>();

    private final Map<ConsulServerLog, Long> nextSnapshot = new HashMap<>();
    private Scope scope;

    FollowerSync(Context context) {
        this.context = context;
        this.scope = context.newScope();
    }

    /** Starts in a term that this leader has reserved. */
    void start(long term) {
        stop();
        poll(term);
    }

    /** Starts in a new term, above the recorded one and {@code highest}. */
    void startAbove(long highest) {
        stop();
        context.store().reserveTerm(scope, highest, this::start);
    }

    /** Stops the snapshots, but not the heartbeats. */
    void stop() {
        scope.close();
        scope = context.newScope();
        busy.clear();
        nextSnapshot.clear();
    }

    private void poll(long term) {
        scope.after(POLL_INTERVAL, () -> poll(term));
        List<ConsulServerLog> due =
                context.store().record().servers().stream().filter(this::isDue).toList();
        busy.addAll(due);
        scope.callEach(due, Effects::readTerm, logs -> {
            due.forEach(busy::remove);
            if (logs.max(RaftResponse::term) > term) {
                startAbove(logs.max(RaftResponse::term));
            } else if (!logs.servers().isEmpty()) {
                refresh(logs.servers(), term, logs.max(RaftResponse::lastLog));
            }
        });
    }

    private boolean isDue(ConsulServerLog server) {
        return !busy.contains(server)
                && (!context.heartbeats().reaches(server)
                        || nextSnapshot.getOrDefault(server, Long.MIN_VALUE) <= context.now());
    }

    private void refresh(List<ConsulServerLog> servers, long term, long lastLog) {
        busy.addAll(servers);
        SnapshotTransfer.send(context, scope, servers, term, lastLog, transfer -> {
            for (ConsulServerLog server : servers) {
                if (transfer.servers().contains(server)) {
                    nextSnapshot.put(server, context.now() + SNAPSHOT_INTERVAL);
                    busy.remove(server);
                } else {
                    scope.after(RETRY_DELAY, () -> busy.remove(server));
                }
            }
        });
    }
}
