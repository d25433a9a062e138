package dev.praetor.server.snapshot;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.history.Author;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.server.auth.Authors;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.server.watch.MetaSource;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.snapshot.UnknownData;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves and restores this server's state. {@link RoutedSnapshots} decides whether this server should do so. A save uses
 * an immutable point-in-time state, so writes continue meanwhile. Thread-safe.
 */
public final class LocalSnapshots implements SnapshotService {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.snapshot");

    private static final String RAFT_ERROR = "Raft error when restoring snapshot: ";

    private final Consensus consensus;
    private final MetaSource meta;
    private final Clock clock;
    private final Executor threads;
    private final Executor leaderExecutor;
    private final SnapshotSettings settings;
    private final CredentialPolicy credentials;
    private final Function<StateSnapshot, String> review;
    private final Semaphore saves;

    /**
     * @param threads runs each task on its own thread, since tasks may block or run for a long time
     * @param leaderExecutor the leader's executor, which runs one task at a time
     * @param review returns the warning about a restored state, or an empty string
     */
    public LocalSnapshots(
            Consensus consensus,
            MetaSource meta,
            Clock clock,
            Executor threads,
            Executor leaderExecutor,
            SnapshotSettings settings,
            CredentialPolicy credentials,
            Function<StateSnapshot, String> review) {
        this.consensus = consensus;
        this.meta = meta;
        this.clock = clock;
        this.threads = threads;
        this.leaderExecutor = leaderExecutor;
        this.settings = settings;
        this.credentials = credentials;
        this.review = review;
        this.saves = new Semaphore(settings.maxConcurrentSaves());
        deleteLeftovers(settings);
    }

    /** Deletes files left by a process that was killed during a restore. */
    private static void deleteLeftovers(SnapshotSettings settings) {
        Path directory = settings.directory();
        if (directory == null || !Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, IncomingSnapshot.FILES)) {
            for (Path file : files) {
                Files.delete(file);
            }
        } catch (IOException cause) {
            LOG.warn("failed to delete leftover restore files in {}: {}", directory, cause.getMessage());
        }
    }

    @Override
    public Reply<SavedSnapshot> save(SnapshotRequest request) {
        Reply<Void> barrier = request.allowStale() ? Reply.done() : consensus.readIndex();
        return barrier.then(_ -> prepare(consensus.snapshot()));
    }

    private Reply<SavedSnapshot> prepare(StateSnapshot state) {
        if (!saves.tryAcquire()) {
            return Reply.failed(new RpcException(
                    ErrorCode.RATE_LIMITED,
                    "rate limit exceeded, try again later or against a different server: too many snapshots"
                            + " in progress"));
        }
        PendingReply<SavedSnapshot> reply = new PendingReply<>();
        threads.execute(() -> {
            try {
                SavedSnapshot.Archive archive = StateArchive.of(state, consensus, clock);
                reply.succeed(new SavedSnapshot(meta.meta(StateStreamWriter.index(state)), archive));
            } catch (IOException | RuntimeException failure) {
                reply.fail(new RpcException("failed to read snapshot state: " + failure.getMessage()));
            } finally {
                saves.release();
            }
        });
        return reply;
    }

    @Override
    public Reply<Restored> restore(SnapshotRequest request, InputStream archive) {
        return term().then(term -> {
            PendingReply<Restored> reply = new PendingReply<>();
            Author author = Authors.ofSecret(request.token(), request.origin(), consensus.snapshot());
            threads.execute(() ->
                    restore(archive, request.skipsUnknown(), new RestoreProposals(consensus, term, author), reply));
            return reply;
        });
    }

    private Reply<Long> term() {
        Leadership leadership = consensus.leadership();
        return leadership.leading()
                ? Reply.of(leadership.term())
                : Reply.failed(new NotLeaderException("node is not the leader"));
    }

    private void restore(
            InputStream archive, boolean skipUnknown, RestoreProposals proposals, PendingReply<Restored> reply) {
        UnknownData unknown = UnknownData.forRestore(skipUnknown);
        try (archive) {
            LOG.info("restoring a snapshot");
            try (IncomingSnapshot incoming = IncomingSnapshot.receive(archive, settings, unknown)) {
                propose(incoming, proposals);
            }
        } catch (IOException | RuntimeException rejected) {
            LOG.atError().addKeyValue("error", rejected.getMessage()).log("snapshot was not restored");
            // The prefix of a Raft error hides every other code from clients.
            boolean coded = !(rejected instanceof IOException) || ErrorCode.of(rejected) == ErrorCode.STORE_FULL;
            reply.fail(coded ? RpcException.from(rejected) : new RpcException(String.valueOf(rejected.getMessage())));
            return;
        }
        LOG.info("restored snapshot");
        if (!unknown.skipped().isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("data", UnknownData.describe(unknown.skipped()))
                    .log("the restore dropped data that Praetor does not know");
        }
        Restored restored = new Restored(unknown.skipped(), warning());
        // Respond only after the leader tasks have restarted for the new state.
        leaderExecutor.execute(() -> reply.succeed(restored));
    }

    /** The restore has taken effect, so this never fails. */
    private String warning() {
        String warning;
        try {
            warning = review.apply(consensus.snapshot());
        } catch (RuntimeException failure) {
            warning = "The restored objects could not be checked: "
                    + failure.getClass().getSimpleName();
        }
        if (!warning.isEmpty()) {
            LOG.atWarn().addKeyValue("problems", warning).log("some restored objects need attention");
        }
        return warning;
    }

    private void propose(IncomingSnapshot incoming, RestoreProposals proposals) throws IOException {
        String id = UUID.randomUUID().toString();
        boolean rebuild = incoming.isFromAnotherCluster(consensus);
        UnaryOperator<CAConfiguration> admitCa =
                ca -> credentials.admitRestored(ca, CaTables.config(consensus.snapshot()));
        try {
            incoming.read(state -> proposals.restore(
                    rebuild ? RestoreSteps.forRebuild(id, state, admitCa) : new RestoreSteps(id, state, admitCa)));
        } catch (IOException e) {
            throw new IOException(RAFT_ERROR + e.getMessage(), e);
        }
    }
}
