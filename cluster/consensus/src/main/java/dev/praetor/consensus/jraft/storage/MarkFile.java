package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.FatalErrorHandler;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link Mark} in the file {@code mark}. Thread-safe.
 *
 * <p>A mark that is too low only detects less, whereas one that is too high reports damage that does not exist. So the
 * mark is raised without a sync, which makes it cheap enough for every append, and it is synced before the log is
 * shortened. It stays one append behind until shutdown, so that a torn last append is never damage. The file is
 * overwritten in place, and is ignored if a crash tears it.
 */
public final class MarkFile {
    public static final String NAME = "mark";

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private final Path path;
    private final FatalErrorHandler fatal;

    /** Not a channel, which an interrupt would close. */
    @GuardedBy("this")
    private @Nullable RandomAccessFile file;

    @GuardedBy("this")
    private List<String> voters = List.of();

    private volatile Position synced = Position.NONE;
    private volatile Position committed = Position.NONE;
    private volatile Position votersSince = Position.NONE;

    /** Writes nothing until {@link #open}. */
    public MarkFile(Path directory, FatalErrorHandler fatal) {
        path = directory.resolve(NAME);
        this.fatal = fatal;
    }

    /** Returns the stored mark, or an empty one if it is damaged or missing. */
    public static Mark read(Path directory) {
        Path path = directory.resolve(NAME);
        try {
            Mark mark = Files.exists(path) ? Mark.decode(Files.readAllBytes(path)) : Mark.EMPTY;
            if (mark == null) {
                throw new IOException("its checksum does not match");
            }
            return mark;
        } catch (IOException cause) {
            LOG.atWarn()
                    .addKeyValue("file", path)
                    .addKeyValue("error", Remedies.describe(cause))
                    .log("ignoring an unusable file; this start cannot verify that the Raft log is complete");
            return Mark.EMPTY;
        }
    }

    /** Replaces the mark. */
    public synchronized void open(Mark mark) throws IOException {
        close();
        DurableFile.replace(path, mark.encode());
        file = new RandomAccessFile(path.toFile(), "rw");
        synced = mark.reached();
        committed = mark.committed();
        votersSince = mark.votersSince();
        voters = mark.voters();
    }

    /** Returns the last entry that is durable, in the log or in a snapshot. Does not block. */
    public Position synced() {
        return synced;
    }

    /** Returns the last entry that this member has applied, also before a restart. Does not block. */
    public Position committed() {
        return committed;
    }

    /** See {@link Mark#votersSince}. Does not block. */
    public Position votersSince() {
        return votersSince;
    }

    /** Call on the apply thread. Does not block; the position is stored with the next append. */
    public void applied(Position entry) {
        if (entry.index() >= committed.index()) {
            committed = entry;
        }
    }

    /** Call after the entries have been synced. */
    synchronized void appended(List<LogEntry> entries) {
        boolean votersChanged = false;
        for (LogEntry entry : entries) {
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                votersChanged |= setVoters(Mark.votersOf(entry), Position.of(entry));
                // Until a change is complete, one of the old voters can still be elected.
                if (entry.getOldPeers() != null && !entry.getOldPeers().isEmpty()) {
                    votersSince = Position.of(entry);
                    votersChanged = true;
                }
            }
        }
        write(votersChanged);
        synced = Position.of(entries.getLast()).orLater(synced);
    }

    /** Call after a snapshot has been synced. */
    public synchronized void snapshotStored(SnapshotMeta snapshot) {
        if (snapshot.getLastIncludedIndex() >= synced.index()) {
            synced = Position.of(snapshot);
            write(setVoters(Mark.votersOf(snapshot), synced));
        }
    }

    /** Call before the entries after an index are deleted. */
    synchronized void lower(long lastIndexKept) {
        if (lastIndexKept < synced.index()) {
            synced = new Position(lastIndexKept, synced.term());
            write(true);
        }
    }

    @GuardedBy("this")
    private boolean setVoters(List<String> latest, Position entry) {
        boolean changed = !latest.equals(voters);
        if (changed) {
            voters = latest;
            votersSince = entry;
        }
        return changed;
    }

    @GuardedBy("this")
    private void write(boolean sync) {
        try {
            store(sync);
        } catch (IOException cause) {
            fatal.fatal("cannot write " + path + ": " + cause.getMessage(), cause);
        }
    }

    @GuardedBy("this")
    private void store(boolean sync) throws IOException {
        if (file != null) {
            file.seek(0);
            file.write(new Mark(synced, committed, votersSince, voters).encode());
            if (sync) {
                file.getFD().sync();
            }
        }
    }

    /** Raises the mark to the end of the log. */
    synchronized void close() {
        try (RandomAccessFile _ = file) {
            store(false);
        } catch (IOException cause) {
            LOG.warn("cannot write {}: {}", path, cause.getMessage());
        }
        file = null;
    }
}
