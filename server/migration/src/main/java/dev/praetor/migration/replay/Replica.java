package dev.praetor.migration.replay;

import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.migration.standby.Replies;
import dev.praetor.model.migration.ConsulRelease;
import dev.praetor.model.migration.ReplayPosition;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.migration.ReplayStateModule;
import dev.praetor.state.replay.Replay;
import dev.praetor.state.snapshot.StateComparison;
import dev.praetor.state.snapshot.UnknownData;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a standby's data equal to Consul's by replaying Consul's log. Changes block, and throw {@link IOException} if
 * this server is not the leader in the given term of Praetor's Raft; they may then still take effect. Thread-safe, but
 * run one change or restore at a time.
 */
public final class Replica {
    private final Consensus consensus;
    private final Supplier<List<ServerMember>> consulServers;
    private final ProxySettingsValidator validator;
    private volatile @Nullable Attempt attempt;

    /** @param floor the index of the restore that the attempt started from */
    private record Attempt(long floor, int release) {}

    /** @param consulServers lists Consul's servers in the LAN pool */
    public Replica(ProxySettingsValidator validator, Consensus consensus, Supplier<List<ServerMember>> consulServers) {
        this.validator = validator;
        this.consensus = consensus;
        this.consulServers = consulServers;
    }

    /**
     * Starts from the snapshot that was just restored.
     *
     * @throws IOException also if the cluster is not a standby, or the data has changed since the restore
     */
    public void reset(long term, long snapshotIndex) throws IOException {
        attempt = null;
        Attempt started = new Attempt(consensus.snapshot().floor(), release());
        propose(term, ReplayRequest.start(started.floor(), new ReplayPosition(snapshotIndex, started.release())));
        attempt = started;
    }

    /** Returns the release of Consul's live servers, in the form of {@link ReplayPosition#release}. */
    private int release() throws IOException {
        List<ConsulRelease> releases = consulServers.get().stream()
                .filter(server -> server.status() == MemberStatus.ALIVE)
                .flatMap(server -> ConsulRelease.parse(server.build()).stream())
                .distinct()
                .sorted()
                .toList();
        if (releases.size() != 1) {
            throw new IOException(
                    "cannot replay Consul's log: its servers must run one minor release, but gossip lists " + releases);
        }
        return 100 * releases.getFirst().major() + releases.getFirst().minor();
    }

    /**
     * Applies committed entries of every type, which must follow {@link #appliedIndex} without a gap.
     *
     * @throws UntranslatedException if an entry cannot be replayed; the entries before it have been applied
     * @throws IOException also for a gap, a duplicate, a full store, or a restore since {@link #reset}; {@link
     *     #appliedIndex} tells how far the state is
     */
    public void apply(long term, List<LogEntry> entries) throws IOException {
        Attempt current = attempt;
        for (int done = 0; done < entries.size(); ) {
            if (current == null || entries.get(done).index() <= 1) {
                throw new IOException("cannot replay Consul's log: the entries do not follow a restored snapshot");
            }
            ReplayRequest batch = ReplayBatch.next(
                    current.floor(), current.release(), entries.subList(done, entries.size()), validator);
            propose(term, batch);
            done += (int) (batch.next().index() - batch.previous());
        }
    }

    /** Returns the index of Consul's log at which Consul's data equals this server's, or 0 if there is none. */
    public long appliedIndex() {
        return indexOf(consensus.snapshot());
    }

    private static long indexOf(StateSnapshot state) {
        ReplayPosition position = ReplayStateModule.position(state);
        return position == null ? 0 : position.index();
    }

    /**
     * Compares the data with a snapshot archive that Consul took at {@link #appliedIndex}.
     *
     * @return the first difference, which names a table and a record but no secret
     * @throws IOException if the archive is corrupt or has another index
     */
    public Optional<String> difference(InputStream archive) throws IOException {
        return difference(consensus.snapshot(), archive);
    }

    static Optional<String> difference(StateSnapshot state, InputStream archive) throws IOException {
        return difference(state, indexOf(state), archive);
    }

    static Optional<String> difference(StateSnapshot state, long stateIndex, InputStream archive) throws IOException {
        AtomicReference<@Nullable String> difference = new AtomicReference<>();
        long index = ArchiveReader.read(
                        archive,
                        stream -> difference.set(StateComparison.difference(
                                state, UnknownData.rejectAll().filter(stream))))
                .meta()
                .index();
        if (index == 0 || index != stateIndex) {
            throw new IOException(
                    "cannot compare Consul's snapshot of index " + index + " with the state at index " + stateIndex);
        }
        return Optional.ofNullable(difference.get());
    }

    private void propose(long term, ReplayRequest request) throws IOException {
        Submission submission = Replies.await(consensus.apply(new Command(ReplayStateModule.REPLAY, request), term));
        String error = Submission.error(new Outcome.Success<>(submission));
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
        if (submission instanceof Submission.Applied(long _, Replay.Stopped stopped)) {
            throw new UntranslatedException(stopped.index(), stopped.command());
        }
    }
}
