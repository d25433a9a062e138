package dev.praetor.migration.plan;

import dev.praetor.migration.raft.InstallSnapshot;
import dev.praetor.migration.raft.RaftResponse;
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
record Transfer(long index, List<ConsulServerLog> servers, String failures) {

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
            Consumer<Transfer> next) {
        scope.call(
                EXPORT_TIMEOUT,
                Effects::export,
                state -> {
                    long index = Math.max(state.index(), lastLog + 1);
                    InstallSnapshot request =
                            new InstallSnapshot(term, index, term, List.of(context.self()), index, state.size());
                    Responses<RaftResponse> installs = new Responses<>();
                    Runnable continueIfComplete = () -> {
                        if (installs.count() == servers.size()) {
                            next.accept(new Transfer(index, installs.servers(), installs.failures()));
                        }
                    };
                    for (ConsulServerLog server : servers) {
                        scope.call(
                                timeout(state.size()),
                                effects -> Responses.accepted(effects.install(server, request, state)),
                                response -> {
                                    context.heartbeats().start(server, term);
                                    installs.add(server, response);
                                    continueIfComplete.run();
                                },
                                reason -> {
                                    installs.addFailure(server, reason);
                                    continueIfComplete.run();
                                });
                    }
                },
                reason -> next.accept(new Transfer(0, List.of(), "could not export the state: " + reason)));
    }

    /** Allows 20 seconds, plus one per megabyte. */
    private static long timeout(long bytes) {
        return 20_000 + bytes / 1_000;
    }
}
