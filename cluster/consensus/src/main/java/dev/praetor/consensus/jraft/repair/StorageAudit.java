package dev.praetor.consensus.jraft.repair;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.jraft.snapshot.SnapshotDirectory;
import dev.praetor.consensus.jraft.storage.DamageException;
import dev.praetor.consensus.jraft.storage.IdentityFile;
import dev.praetor.consensus.jraft.storage.LogContents;
import dev.praetor.consensus.jraft.storage.LogDirectory;
import dev.praetor.consensus.jraft.storage.Mark;
import dev.praetor.consensus.jraft.storage.MarkFile;
import dev.praetor.consensus.jraft.storage.MetaFile;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.consensus.jraft.storage.RecoveryFiles;
import dev.praetor.consensus.jraft.storage.Remedies;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.RecoveryDecision;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a stopped member's files, one by one and against each other, without changing them. A damaged file reads as
 * empty, so that the others can still tell whether the member has peers. Immutable once constructed.
 */
final class StorageAudit {
    final String cluster;
    final MetaFile.Vote vote;
    final RecoveryFiles.@Nullable Stored recovery;
    final @Nullable SnapshotMeta snapshot;
    final LogContents log;

    private final Path directory;
    private final String self;
    private final boolean repairing;
    private final Mark mark;

    /** The first problem of each file, by name. A log that is intact but too short counts against the mark. */
    private final Map<String, DamageException> damage = new LinkedHashMap<>();

    /**
     * @param repairing whether a repair has been requested, which needs none of the files
     * @throws ConsensusStartException if a needed file is inaccessible, which says nothing about its contents
     */
    StorageAudit(Path directory, String self, boolean repairing, FatalErrorHandler fatal) {
        this.directory = directory;
        this.self = self;
        this.repairing = repairing;
        mark = MarkFile.read(directory);
        snapshot = read(RaftFiles.SNAPSHOTS, () -> SnapshotDirectory.inspect(directory.resolve(RaftFiles.SNAPSHOTS)))
                .orElse(null);
        Position covered = Position.of(snapshot);
        log = read(
                        RaftFiles.LOG,
                        () -> LogContents.read(LogDirectory.current(directory.resolve(RaftFiles.LOG)), covered))
                .orElse(LogContents.EMPTY);
        checkCoverage();
        // A member without data belongs to no cluster, because it holds no entries that a cluster could rely on.
        boolean isNew = damage.isEmpty() && last().index() == 0;
        IdentityFile identity = new IdentityFile(directory, fatal);
        cluster = isNew ? "" : read(IdentityFile.NAME, identity::load).orElse("");
        vote = read(MetaFile.NAME, () -> MetaFile.read(directory)).orElse(MetaFile.Vote.NONE);
        recovery = read(RecoveryFiles.NAME, new RecoveryFiles(directory, fatal)::load)
                .orElse(null);
        if (isNew) {
            return;
        }
        if (hasOtherVoters() && cluster.isEmpty()) {
            damage.putIfAbsent(IdentityFile.NAME, identity.missing());
        }
        if (hasOtherVoters() && vote.term() < last().term()) {
            report(
                    MetaFile.NAME,
                    directory.resolve(MetaFile.NAME) + " is missing or out of date: it has term " + vote.term()
                            + ", but the log has " + last(),
                    Remedies.REBUILD);
        }
        checkRecovery();
    }

    private <T> Optional<T> read(String name, Supplier<@Nullable T> file) {
        try {
            return Optional.ofNullable(file.get());
        } catch (DamageException damaged) {
            damage.putIfAbsent(name, damaged);
        } catch (ConsensusStartException inaccessible) {
            if (!repairing) {
                throw inaccessible;
            }
            report(name, String.valueOf(inaccessible.getMessage()), "");
        }
        return Optional.empty();
    }

    private void report(String name, String problem, String remedy) {
        damage.putIfAbsent(name, new DamageException(problem, remedy, null));
    }

    /** The snapshot and the log together must hold every entry up to the mark. */
    private void checkCoverage() {
        Path path = directory.resolve(RaftFiles.LOG);
        long covered = Position.of(snapshot).index();
        if (!log.terms().isEmpty() && log.terms().firstKey() > covered + 1) {
            report(
                    RaftFiles.LOG,
                    "entries " + (covered + 1) + " to " + (log.terms().firstKey() - 1)
                            + " are missing from both the Raft log in " + path + " and the snapshot in "
                            + directory.resolve(RaftFiles.SNAPSHOTS),
                    Remedies.REBUILD);
        }
        // A release that wrote no mark also had no checksum for the snapshot's term.
        if (!continuesSnapshot() && mark.equals(Mark.EMPTY)) {
            report(
                    RaftFiles.LOG,
                    "the Raft log in " + path + " lacks the snapshot's last entry, " + Position.of(snapshot),
                    Remedies.REBUILD);
        }
        String remedy =
                Remedies.REBUILD + ". To start without the missing writes instead, run " + Remedies.keepData(directory);
        // After a downgrade, a leader of a later term may have shortened the log without lowering the mark.
        Position end = Position.of(snapshot).orLater(log.last());
        if (end.index() < mark.reached().index() && end.term() <= mark.reached().term()) {
            report(
                    MarkFile.NAME,
                    "the Raft log in " + path + " ends at entry " + end.index() + ", but it had reached entry "
                            + mark.reached().index(),
                    remedy);
        }
        if (mark.reached().index() > 0 && !log.hasWriteAheadLog()) {
            report(MarkFile.NAME, "the newest file of the Raft log in " + path + " is missing", remedy);
        }
    }

    /**
     * The record of a recovery has no checksum, and acting on a wrong one would split the cluster. So any step that it
     * shows as unfinished must fit the log.
     */
    private void checkRecovery() {
        if (recovery == null || last().index() <= recovery.decision().lastIndex()) {
            return;
        }
        RecoveryDecision decision = recovery.decision();
        boolean grewWhileLeading = !recovery.complete() && decision.leader().equals(self) && hasOtherVoters();
        if (grewWhileLeading || ClusterIds.supersedes(decision.cluster(), cluster)) {
            report(
                    RecoveryFiles.NAME,
                    directory.resolve(RecoveryFiles.NAME) + " does not match the Raft log and the cluster ID",
                    RecoveryFiles.remedy(directory));
        }
    }

    /** Returns whether the record of a recovery keeps the member from voting. It has no checksum, so it may be wrong. */
    boolean isRecovering() {
        return recovery != null
                && Position.of(snapshot).index() <= recovery.decision().lastIndex();
    }

    /** Returns whether the audit knew how far the log had reached. */
    boolean hasMark() {
        return !mark.equals(Mark.EMPTY);
    }

    /** Returns the first problem, of which later ones are often consequences, or null if the files are intact. */
    @Nullable
    DamageException damage() {
        return damage.values().stream().findFirst().orElse(null);
    }

    /** Returns the problem of one file, or null if it has none. */
    @Nullable
    String damageOf(String name) {
        DamageException found = damage.get(name);
        return found == null ? null : found.damage();
    }

    /** Returns the last entry in the log or the snapshot. */
    Position last() {
        Position covered = Position.of(snapshot);
        return continuesSnapshot() ? covered.orLater(log.last()) : covered;
    }

    /** A crash during an install can leave a log that conflicts with the snapshot. JRaft then discards that log. */
    boolean continuesSnapshot() {
        Position covered = Position.of(snapshot);
        long term = log.term(covered.index());
        return term == 0 || term == covered.term();
    }

    /** Returns the latest voters, or an empty list if no file names any. */
    List<String> voters() {
        // The rest of a damaged log may end in an early configuration.
        return !damage.isEmpty() && !mark.voters().isEmpty() ? mark.voters() : loggedVoters();
    }

    /** Returns the latest voters in the log or the snapshot. */
    List<String> loggedVoters() {
        List<String> logged = log.votersAfter(Position.of(snapshot).index());
        return snapshot != null && (logged.isEmpty() || !continuesSnapshot()) ? Mark.votersOf(snapshot) : logged;
    }

    boolean hasOtherVoters() {
        return voters().stream().anyMatch(voter -> !voter.equals(self));
    }

    /** Returns whether the latest configuration has other voters or any non-voter. */
    boolean hasPeers() {
        if (hasOtherVoters()) {
            return true;
        }
        if (log.votersAfter(Position.of(snapshot).index()).isEmpty()) {
            return snapshot != null && snapshot.getLearnersCount() > 0;
        }
        List<?> nonVoters = log.configurations().getLast().getLearners();
        return nonVoters != null && !nonVoters.isEmpty();
    }

    /** Returns the mark for intact files. A committed entry counts only if it reached this member's log. */
    Mark currentMark() {
        Position committed = Position.of(snapshot);
        if (continuesSnapshot()
                && log.term(mark.committed().index()) == mark.committed().term()) {
            committed = committed.orLater(mark.committed());
        }
        Position since = voters().equals(mark.voters()) ? mark.votersSince() : last();
        return new Mark(last(), committed, since, voters());
    }
}
