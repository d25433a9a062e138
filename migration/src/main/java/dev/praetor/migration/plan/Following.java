package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.model.migration.ConsulServerLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The phase {@code active}: sends snapshots to the recorded Consul servers, so that they can serve stale reads. */
final class Following {

    private static final long SNAPSHOT_INTERVAL = 30_000;
    private static final long POLL_INTERVAL = 1_000;
    private static final long RETRY_DELAY = 5_000;

    private final Context context;
    private final Set<ConsulServerLog> busy = new HashSet<>();
    private final Map<ConsulServerLog, Long> nextSnapshot = new HashMap<>();
    private Scope scope;

    Following(Context context) {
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
        context.ledger().reserveTerm(scope, highest, this::start);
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
                context.ledger().record().servers().stream().filter(this::isDue).toList();
        busy.addAll(due);
        scope.callEach(due, (effects, server) -> effects.append(server, AppendEntries.readTerm()), logs -> {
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
        Transfer.send(context, scope, servers, term, lastLog, transfer -> {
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
