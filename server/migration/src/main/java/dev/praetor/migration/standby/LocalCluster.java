package dev.praetor.migration.standby;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationUpdate;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.phase.PhaseGate;
import dev.praetor.server.snapshot.RestoreProposals;
import dev.praetor.state.command.Command;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.snapshot.UnknownData;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;

/**
 * The operations of a migration on Praetor's own cluster. They block, and throw {@link IOException} if this server is
 * not the leader in the given Raft term; a change may then still take effect. Run one change at a time.
 */
public final class LocalCluster {
    private static final Duration WRITE_GRACE = Duration.ofSeconds(1);

    private final ServerContext context;
    private final Consensus consensus;
    private final RequestSwitch requests;
    private final WriteBarrier barrier;
    private final Runnable refresh;

    /** @param refresh applies the stored phase to this server, on the leader's executor */
    LocalCluster(ServerContext context, RequestSwitch requests, WriteBarrier barrier, Runnable refresh) {
        this.context = context;
        this.consensus = context.consensus();
        this.requests = requests;
        this.barrier = barrier;
        this.refresh = refresh;
    }

    public MigrationRecord record() {
        StoredMigration stored = MigrationStateModule.read(consensus.snapshot());
        return stored == null ? MigrationRecord.INITIAL : stored.progress();
    }

    /** Stores a record. A new phase ends the hold, but {@code sealing} and {@code unsealing} hold requests anyway. */
    public void commit(long term, MigrationRecord progress) throws IOException {
        update(term, MigrationUpdate.commit(progress));
    }

    /**
     * Holds requests on all servers, at most until the term ends. If the cluster is active, its leader tasks have
     * stopped and its data can no longer change when this returns.
     */
    public void hold(long term) throws IOException {
        update(term, MigrationUpdate.hold(term));
        try {
            requests.awaitWrites(WRITE_GRACE);
            if (record().phase().equals(MigrationRecord.ACTIVE)) {
                barrier.drain(term);
            }
        } catch (InterruptedException stopped) {
            throw Replies.interrupted();
        }
    }

    /** Ends the hold. Idempotent. */
    public void release(long term) throws IOException {
        update(term, MigrationUpdate.RELEASE);
    }

    /**
     * Replaces a standby's data with a snapshot. To keep the pause short, it is restored as it arrives, and verified at
     * the end. After an error the data must not be used.
     */
    public SnapshotMeta restore(long term, InputStream archive) throws IOException {
        if (MigrationStateModule.read(consensus.snapshot()) == null) {
            update(term, MigrationUpdate.INITIALIZE);
        }
        CredentialPolicy credentials = new CredentialPolicy(context.settings().connect(), System.getenv());
        UnaryOperator<CAConfiguration> admitCa =
                ca -> credentials.admitRestored(ca, CaTables.config(consensus.snapshot()));
        String id = PhaseGate.COPY_PREFIX + UUID.randomUUID();
        RestoreProposals proposals = new RestoreProposals(consensus, term);
        return ArchiveReader.read(
                        archive,
                        state -> proposals.restore(RestoreSteps.forTakeover(
                                id, UnknownData.rejectAll().filter(state), admitCa)))
                .meta();
    }

    public long stateIndex() {
        return StateStreamWriter.index(consensus.snapshot());
    }

    /** Prepares the current state for Consul's servers. */
    public Export export() throws IOException {
        return Export.of(consensus.snapshot(), context.pools().lan().members());
    }

    private void update(long term, MigrationUpdate update) throws IOException {
        if (StandbyInitializer.hasOwnData(consensus.snapshot())) {
            throw new IOException(StandbyInitializer.HAS_DATA);
        }
        Submission submission =
                Replies.await(consensus.apply(new Command(MigrationStateModule.MIGRATION, update), term));
        String error = Submission.error(new Outcome.Success<>(submission));
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
        Replies.await(Reply.by(context.tools().leaderExecutor(), Executors.callable(refresh, true)));
    }
}
