package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.InstallSnapshot;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Praetor's state at one moment, ready to be installed on Consul servers with the sealed configuration. Immutable, so
 * its operations may run on any thread.
 */
record SnapshotTransfer(InstallSnapshot request, Effects.State state, MigrationRecord record) {

    private static final long EXPORT_TIMEOUT = 600_000;

    /**
     * Exports the current state.
     *
     * @param lastLog the highest last index of the servers. The snapshot must lie beyond it, or a server would keep the
     *     rest of its log and replay it over the snapshot
     */
    static void prepare(
            Context context,
            Scope scope,
            long term,
            long lastLog,
            Consumer<SnapshotTransfer> next,
            Consumer<String> onFailure) {
        scope.call(
                EXPORT_TIMEOUT,
                Effects::export,
                state -> {
                    long index = Math.max(state.index(), lastLog + 1);
                    InstallSnapshot request =
                            new InstallSnapshot(term, index, term, List.of(context.self()), index, state.size());
                    next.accept(
                            new SnapshotTransfer(request, state, context.store().record()));
                },
                reason -> onFailure.accept("could not export the state: " + reason));
    }

    /** Returns the index at which a server's log ends after the installation. */
    long index() {
        return request.lastLogIndex();
    }

    /** Allows 20 seconds, plus one per megabyte. */
    long timeout() {
        return 20_000 + state.size() / 1_000;
    }

    /**
     * Installs the snapshot, unless the server has writes of its own. The last inspection happens when the server is
     * already in the snapshot's term. If it is recovered after that, its leader has a higher term, and it rejects the
     * snapshot however late that arrives.
     */
    RaftResponse install(Effects effects, ConsulServerLog server) throws IOException {
        if (effects.readTerm(server).term() < request.term()) {
            requireNoConflict(effects, server);
            effects.append(server, AppendEntries.raiseTerm(request.term()));
        }
        requireNoConflict(effects, server);
        return overwrite(effects, server);
    }

    /** Installs the snapshot, whatever the server holds. */
    RaftResponse overwrite(Effects effects, ConsulServerLog server) throws IOException {
        return effects.install(server, request, state).requireSuccess();
    }

    private void requireNoConflict(Effects effects, ConsulServerLog server) throws IOException {
        Optional<String> conflict = effects.inspect(server).conflict(server, record);
        if (conflict.isPresent()) {
            throw new IOException(conflict.get());
        }
    }
}
