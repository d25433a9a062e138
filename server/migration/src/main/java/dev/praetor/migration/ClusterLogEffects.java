package dev.praetor.migration;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.migration.plan.LogEffects;
import dev.praetor.migration.raft.ConsulLog;
import dev.praetor.migration.raft.LogReceiver;
import dev.praetor.migration.replay.LogEntry;
import dev.praetor.migration.replay.Replica;
import dev.praetor.migration.standby.Download;
import dev.praetor.migration.standby.Replies;
import dev.praetor.model.migration.ConsulLogEntry;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.server.module.ServerContext;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Follows Consul's log on the real clusters, during one of Praetor's terms. Thread-safe; calls block. */
final class ClusterLogEffects implements LogEffects {

    /** The parts of the other effects that this class needs. */
    interface Sources extends LeaderGuard.Queries {
        Download download(ConsulServerLog server) throws IOException;

        /** Throws if the current state leaves too little of the quota. */
        void requireRoom() throws IOException;
    }

    @FunctionalInterface
    private interface Change {
        void run() throws IOException;
    }

    private final ServerContext context;
    private final LogReceiver receiver;
    private final Sources sources;
    private final Replica replica;
    private final Lock copying;
    private final long term;

    @GuardedBy("this")
    private @Nullable Download pending;

    /** @param copying held during a copy, so that an abandoned replay cannot continue on a later copy */
    ClusterLogEffects(
            ServerContext context, LogReceiver receiver, Sources sources, Replica replica, Lock copying, long term) {
        this.context = context;
        this.receiver = receiver;
        this.sources = sources;
        this.replica = replica;
        this.copying = copying;
        this.term = term;
    }

    @Override
    public void follow(ConsulLog log, List<ConsulServerLog> voters) {
        Set<String> ids = voters.stream().map(ConsulServerLog::id).collect(Collectors.toSet());
        receiver.follow(log, ids, new LeaderGuard(context.settings().nodeId(), voters, sources, context.clock()));
    }

    @Override
    public void startReplica(long index) throws IOException {
        change(() -> replica.reset(term, index));
    }

    @Override
    public void replay(List<ConsulLogEntry> entries) throws IOException {
        List<LogEntry> committed = entries.stream()
                .map(entry ->
                        new LogEntry(entry.index(), entry.term(), entry.type(), entry.payload(), entry.chunkHeader()))
                .toList();
        change(() -> replica.apply(term, committed));
    }

    @Override
    public Snapshot snapshot(ConsulServerLog server) throws IOException {
        Download download = sources.download(server);
        keep(download);
        return new Snapshot() {
            @Override
            public long index() {
                return download.index();
            }

            @Override
            public Optional<String> difference() throws IOException {
                try (download) {
                    return replica.difference(download.archive());
                }
            }
        };
    }

    @Override
    public void awaitStandbys() throws IOException {
        StandbyLag.await(context);
    }

    @Override
    public long checkReplica() throws IOException {
        sources.requireRoom();
        return replica.appliedIndex();
    }

    /** Releases the connections of the operation that has ended. Idempotent. */
    void finish() {
        receiver.stop();
        keep(null);
    }

    private synchronized void keep(@Nullable Download download) {
        if (pending != null) {
            pending.close();
        }
        pending = download;
    }

    private void change(Change change) throws IOException {
        try {
            copying.lockInterruptibly();
        } catch (InterruptedException abandoned) {
            throw Replies.interrupted();
        }
        try {
            change.run();
        } finally {
            copying.unlock();
        }
    }
}
