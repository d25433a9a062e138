package dev.praetor.consensus.jraft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import dev.praetor.consensus.jraft.storage.Remedies;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's snapshots, each in a directory {@code snapshot_INDEX}. Only the latest is kept, and older ones while they
 * are being sent. A snapshot is prepared in {@code temp}, and renamed once it is complete, verified and synced.
 *
 * <p>Thread-safe. JRaft runs at most one save or download at a time.
 */
public final class SnapshotDirectory {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");
    private static final Pattern NAME = Pattern.compile(Snapshot.JRAFT_SNAPSHOT_PREFIX + "([0-9]{1,18})");

    private final Path directory;
    private final Consumer<SnapshotMeta> onStored;

    /** Has one element for each reader. */
    @GuardedBy("this")
    private final List<SnapshotMeta> inUse = new ArrayList<>();

    private volatile @Nullable SnapshotMeta latest;
    private volatile @Nullable SnapshotMeta damaged;
    private volatile String error = "";

    /**
     * Touches no file, and has no snapshot until {@link #open}.
     *
     * @param onStored called once a new snapshot is durable
     */
    public SnapshotDirectory(Path directory, Consumer<SnapshotMeta> onStored) {
        this.directory = directory;
        this.onStored = onStored;
    }

    /**
     * Verifies the latest snapshot without changing anything.
     *
     * @return its metadata, or null if there is no snapshot
     * @throws ConsensusStartException if it is damaged or unreadable
     */
    public static @Nullable SnapshotMeta inspect(Path directory) {
        try {
            Map.Entry<Long, Path> newest = list(directory).lastEntry();
            if (newest == null) {
                return null;
            }
            Path snapshot = newest.getValue();
            SnapshotMeta footer = SnapshotFile.verify(snapshot.resolve(SnapshotFile.NAME));
            SnapshotMeta meta = footer == null ? MetadataFile.read(snapshot) : footer;
            if (meta == null || meta.getLastIncludedIndex() != newest.getKey()) {
                throw new IOException("the snapshot " + snapshot + " is damaged: its metadata "
                        + (meta == null ? "is unreadable" : "names index " + meta.getLastIncludedIndex()));
            }
            return meta;
        } catch (IOException cause) {
            throw Remedies.failure("cannot read the Raft snapshot in " + directory, cause, Remedies.REBUILD);
        }
    }

    private static NavigableMap<Long, Path> list(Path directory) throws IOException {
        NavigableMap<Long, Path> snapshots = new TreeMap<>();
        try (Stream<Path> entries = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            entries.forEach(entry -> {
                Matcher name = NAME.matcher(entry.getFileName().toString());
                if (name.matches()) {
                    snapshots.put(Long.parseLong(name.group(1)), entry);
                }
            });
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
        return snapshots;
    }

    /** Starts from the result of {@link #inspect}, and deletes the leftovers of a crash. */
    public void open(@Nullable SnapshotMeta verified) throws IOException {
        PrivateFiles.createDirectory(directory);
        delete(temporary());
        latest = verified;
        if (verified == null) {
            return;
        }
        list(directory).headMap(verified.getLastIncludedIndex()).values().forEach(SnapshotDirectory::delete);
        Path snapshot = path(verified);
        if (!verified.equals(MetadataFile.read(snapshot))) {
            LOG.atWarn()
                    .addKeyValue("file", snapshot.resolve(MetadataFile.NAME))
                    .log("restoring a damaged file from the Raft snapshot's own copy; check this server's disk");
            MetadataFile.write(snapshot, verified);
        }
    }

    public @Nullable SnapshotMeta latest() {
        return latest;
    }

    public Path path(SnapshotMeta meta) {
        return directory.resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + meta.getLastIncludedIndex());
    }

    Path temporary() {
        return directory.resolve("temp");
    }

    /** Returns why the last snapshot could not be stored, or an empty string if it was. */
    public String error() {
        return error;
    }

    /** Saves a snapshot. If that fails, the previous one stays. */
    public void save(SnapshotMeta meta, SnapshotFile.Body body) throws IOException {
        store(meta, file -> SnapshotFile.write(file, meta, body));
    }

    /** Creates a snapshot's verified and synced {@link SnapshotFile}. */
    interface Source {
        void create(Path file) throws IOException;
    }

    /** A source that throws {@link InterruptedIOException} leaves no {@link #error}, as the disk is not at fault. */
    void store(SnapshotMeta meta, Source source) throws IOException {
        SnapshotMeta previous = latest;
        if (previous != null && previous.getLastIncludedIndex() >= meta.getLastIncludedIndex()) {
            throw new IOException("there is already a snapshot at index " + previous.getLastIncludedIndex());
        }
        try {
            PrivateFiles.createDirectory(temporary());
            source.create(temporary().resolve(SnapshotFile.NAME));
            MetadataFile.write(temporary(), meta);
            // An earlier attempt may have failed after its rename.
            delete(path(meta));
            DurableFile.rename(temporary(), path(meta));
        } catch (InterruptedIOException interrupted) {
            throw interrupted;
        } catch (IOException cause) {
            error = "cannot store a snapshot in " + directory + ": " + Remedies.describe(cause);
            throw new IOException(error, cause);
        } finally {
            delete(temporary());
        }
        error = "";
        onStored.accept(meta);
        latest = meta;
        if (previous != null) {
            deleteIfUnused(previous);
        }
    }

    /** Returns the latest snapshot, and keeps its files until {@link #release}. */
    synchronized @Nullable SnapshotMeta acquire() {
        SnapshotMeta meta = latest;
        if (meta != null) {
            inUse.add(meta);
        }
        return meta;
    }

    void release(SnapshotMeta meta) {
        synchronized (this) {
            inUse.remove(meta);
        }
        deleteIfUnused(meta);
    }

    private void deleteIfUnused(SnapshotMeta meta) {
        synchronized (this) {
            if (meta.equals(latest) || inUse.contains(meta)) {
                return;
            }
        }
        delete(path(meta));
    }

    private static void delete(Path snapshot) {
        FileUtils.deleteQuietly(snapshot.toFile());
    }

    void reportDamage(SnapshotMeta meta, IOException cause) {
        if (!meta.equals(damaged)) {
            damaged = meta;
            LOG.atError()
                    .addKeyValue("error", Remedies.describe(cause))
                    .log("the Raft snapshot is damaged and will be written again from memory; check this server's"
                            + " disk");
        }
    }

    /** Returns whether the latest snapshot was found to be damaged when it was about to be sent. */
    public boolean isDamaged() {
        SnapshotMeta meta = damaged;
        return meta != null && meta.equals(latest);
    }
}
