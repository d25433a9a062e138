package dev.praetor.migration.plan;

import dev.praetor.migration.raft.InstallSnapshot;
import dev.praetor.model.migration.ConsulServerLog;
import java.util.List;
import java.util.function.Consumer;

/**
 * The result of installing Praetor's current state, with the sealed configuration, on Consul servers.
 *
 * @param index the index at which their logs now end
 * @param servers the servers that installed it
 * @param failures describes why the others did not
 */
record SnapshotTransfer(long index, List<ConsulServerLog> servers, String failures) {

    private static final long EXPORT_TIMEOUT = 600_000;

    /**
     * Sends a snapshot, and starts the heartbeats to each server that installs it.
     *
     * @param lastLog the highest last index of the servers. The snapshot must lie beyond it, or a server would keep the
     *     rest of its log and replay it over the snapshot
     */
    static void send(
            Context context,
            Scope scope,
            List<ConsulServerLog> servers,
            long term,
            long lastLog,
            Consumer<SnapshotTransfer> next) {
        scope.call(
                EXPORT_TIMEOUT,
                Effects::export,
                state -> {
                    long index = Math.max(state.index(), lastLog + 1);
                    InstallSnapshot request =
                            new InstallSnapshot(term, index, term, List.of(context.self()), index, state.size());
                    scope.collect(
                            servers,
                            timeout(state.size()),
                            (effects, server) ->
                                    effects.install(server, request, state).requireSuccess(),
                            (server, installs) -> {
                                if (installs.servers().contains(server)) {
                                    context.heartbeats().start(server, term);
                                }
                                if (installs.count() == servers.size()) {
                                    next.accept(new SnapshotTransfer(index, installs.servers(), installs.failures()));
                                }
                            });
                },
                reason -> next.accept(new SnapshotTransfer(0, List.of(), "could not export the state: " + reason)));
    }

    /** Allows 20 seconds, plus one per megabyte. */
    private static long timeout(long bytes) {
        return 20_000 + bytes / 1_000;
    }
}
