package dev.praetor.consensus.jraft.repair;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import dev.praetor.consensus.jraft.snapshot.SnapshotDirectory;
import dev.praetor.consensus.jraft.storage.LogDirectory;
import dev.praetor.consensus.jraft.storage.MarkFile;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.consensus.jraft.storage.RecoveryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The part of a stopped member's data that can be replayed: its snapshot, and the log up to the first unreadable entry.
 * Later entries are skipped, because applying them would produce a state that never existed. Changes no file.
 * Confined to one thread.
 */
public final class ReadableData {
    private final Path directory;
    private final StorageAudit audit;
    private final @Nullable RepairFile pending;
    private Position last;
    private long uncommitted;

    public ReadableData(StoppedMember member) throws IOException {
        directory = member.directory;
        audit = member.audit(false);
        pending = RepairFile.read(directory);
        last = Position.of(audit.snapshot);
    }

    /** Returns the directory of the verified snapshot, if there is one. */
    public @Nullable Path snapshot() {
        return audit.snapshot == null
                ? null
                : new SnapshotDirectory(directory.resolve(RaftFiles.SNAPSHOTS), _ -> {}).path(audit.snapshot);
    }

    /**
     * Reads the entries after the snapshot, and returns the position at which the data ends. Call it once.
     *
     * @throws IOException if there is no data
     */
    public Position replay(Consumer<LogEntry> sink) throws IOException {
        long committed = audit.currentMark().committed().index();
        if (audit.continuesSnapshot()) {
            audit.log.replay(LogDirectory.current(directory.resolve(RaftFiles.LOG)), last, entry -> {
                sink.accept(entry);
                last = Position.of(entry);
                if (last.index() > committed && entry.getType() == EntryType.ENTRY_TYPE_DATA) {
                    uncommitted++;
                }
            });
        }
        if (last.index() == 0) {
            throw new IOException(Objects.requireNonNullElse(loss(), directory + " holds no Raft data"));
        }
        return last;
    }

    /** Returns why the replay may have missed entries that the member once had, or null if it was complete. */
    public @Nullable String loss() {
        if (pending != null && !pending.aside().isEmpty()) {
            return "the server has not finished its repair, and its earlier data is in "
                    + directory.resolve(pending.aside());
        }
        for (String name : List.of(RaftFiles.SNAPSHOTS, RaftFiles.LOG, MarkFile.NAME)) {
            if (audit.damageOf(name) != null) {
                return audit.damageOf(name);
            }
        }
        return last.index() < audit.last().index() ? "cannot read entry " + (last.index() + 1) : null;
    }

    /** Returns the other ways in which the replayed data may differ from the cluster's. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (uncommitted > 0) {
            warnings.add("the last " + (uncommitted == 1 ? "log entry is" : uncommitted + " log entries are")
                    + " not known to be committed, so the snapshot may include writes that were never acknowledged");
        }
        if (!audit.hasMark()) {
            warnings.add("cannot verify that the log is complete, because the record of its length is missing or"
                    + " damaged");
        }
        if (!audit.log.tornAppends().isEmpty()) {
            warnings.add("the log ends in an incomplete write, which was skipped. If a crash interrupted it, this"
                    + " server never acknowledged it");
        }
        if (Files.exists(directory.resolve(RecoveryFiles.SUPERSEDED))) {
            warnings.add("the cluster was recovered without this server, so the snapshot lacks all writes since then");
        }
        if (audit.hasOtherVoters()) {
            warnings.add("other servers may have newer writes. This data ends at " + last
                    + "; prefer the server with the highest term, and then the highest entry");
        }
        if (pending != null && !pending.finding().isEmpty()) {
            warnings.add("the server has requested a repair: " + pending.finding());
        }
        return warnings;
    }
}
