package dev.praetor.migration.plan;

import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;

/** Waits for Consul to elect a leader. */
final class ElectionWatch {

    private static final long INTERVAL = 50;

    private ElectionWatch() {}

    /**
     * Polls each server until its last entry is newer than every term that Praetor has reserved, then closes the scope.
     * Such an entry proves that a majority voted and rejects Praetor's delayed messages. A server's claim to be the
     * leader would not, because it may not have seen the fence.
     */
    static void start(Scope scope, MigrationRecord record, Runnable onElected) {
        record.servers().forEach(server -> poll(scope, server, record.term(), onElected));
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
