package dev.praetor.migration.plan;

import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import java.util.List;

/** Waits for Consul to elect a leader. */
final class ElectionWatch {

    private static final long INTERVAL = 50;

    private ElectionWatch() {}

    /**
     * Polls each server until its last entry is newer than every term that Praetor has reserved, then closes the scope.
     * Only an elected leader writes such an entry, so a majority is in its term and rejects Praetor's delayed seals. A
     * server's claim to be the leader would prove nothing: it may be an old leader that has not seen the fence.
     */
    static void start(Scope scope, MigrationRecord record, Runnable onElected) {
        start(scope, record.servers(), record.term(), onElected);
    }

    static void start(Scope scope, List<ConsulServerLog> servers, long term, Runnable onElected) {
        servers.forEach(server -> poll(scope, server, term, onElected));
    }

    private static void poll(Scope scope, ConsulServerLog server, long term, Runnable onElected) {
        Runnable again = () -> poll(scope, server, term, onElected);
        scope.call(
                Scope.MESSAGE_TIMEOUT,
                effects -> effects.stats(server),
                stats -> {
                    if (stats.lastTerm() > term) {
                        scope.close();
                        onElected.run();
                    } else {
                        scope.after(INTERVAL, again);
                    }
                },
                _ -> scope.after(10 * INTERVAL, again));
    }
}
