package dev.praetor.consensus.jraft.repair;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.snapshot.SnapshotDirectory;
import dev.praetor.consensus.jraft.storage.DamageException;
import dev.praetor.consensus.jraft.storage.ForcedPeersFile;
import dev.praetor.consensus.jraft.storage.IdentityFile;
import dev.praetor.consensus.jraft.storage.LogContents;
import dev.praetor.consensus.jraft.storage.LogDirectory;
import dev.praetor.consensus.jraft.storage.Mark;
import dev.praetor.consensus.jraft.storage.MarkFile;
import dev.praetor.consensus.jraft.storage.MetaFile;
import dev.praetor.consensus.jraft.storage.OldFiles;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import dev.praetor.consensus.jraft.storage.RecoveryFiles;
import dev.praetor.consensus.jraft.storage.Remedies;
import dev.praetor.consensus.jraft.storage.RocksLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.apache.commons.io.FileUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's log, snapshots, vote and cluster ID. If they need a repair, they stay closed and read as empty, so Raft
 * can start without touching them. Thread-safe.
 */
public final class RaftFiles {
    public static final String LOG = "log";
    public static final String SNAPSHOTS = "snapshots";

    private static final Logger LOGGER = LoggerFactory.getLogger("agent.server.raft");
    private static final DateTimeFormatter ASIDE_TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    public final MarkFile mark;
    public final RocksLog log;
    public final SnapshotDirectory snapshots;
    public final MetaFile meta;
    public final ClusterIdentity cluster;

    final Path directory;

    /** The repair that was requested or under way before this start. */
    final @Nullable RepairFile pending;

    private final String self;
    private final StorageAudit audit;
    private final IdentityFile identity;
    private final boolean retired;
    private volatile boolean opened;

    /**
     * Verifies the files without changing them.
     *
     * @throws ConsensusStartException if they are inaccessible, or damaged on a member that knows of no other voter
     */
    public RaftFiles(Path directory, String self, FatalErrorHandler fatal) throws IOException {
        this.directory = directory;
        this.self = self;
        LogDirectory.prepare(directory.resolve(LOG));
        pending = RepairFile.read(directory);
        audit = new StorageAudit(directory, self, pending != null, fatal);
        DamageException damage = audit.damage();
        if (damage != null && pending == null && !audit.hasOtherVoters()) {
            throw audit.voters().isEmpty()
                    ? new ConsensusStartException(
                            damage.getMessage() + ". If other servers have a quorum, run " + Remedies.repair(directory)
                                    + " and start again to copy their data",
                            damage)
                    : damage;
        }
        mark = new MarkFile(directory, fatal);
        log = new RocksLog(directory.resolve(LOG), mark, fatal);
        snapshots = new SnapshotDirectory(directory.resolve(SNAPSHOTS), mark::snapshotStored);
        // An operator's request gives up this member's side of a conflict, so it follows a leader of any cluster ID.
        boolean released = pending != null && pending.isManual();
        boolean fenced = audit.vote.term() == OldFiles.FENCED_TERM;
        retired = !released && (fenced || Files.exists(directory.resolve(RecoveryFiles.SUPERSEDED)));
        meta = new MetaFile(directory, fenced ? MetaFile.Vote.NONE : audit.vote, fatal);
        identity = new IdentityFile(directory, fatal);
        cluster = new ClusterIdentity(released ? "" : audit.cluster, this::saveCluster);
    }

    private void saveCluster(String name) {
        if (opened && !name.isEmpty()) {
            identity.save(name);
        }
    }

    /** Returns why the files needed a repair at startup, or null if they did not. */
    public @Nullable String damage() {
        if (pending != null) {
            return pending.reason();
        }
        DamageException damage = audit.damage();
        return damage == null ? null : damage.damage();
    }

    /** Returns whether the cluster was recovered without this member, which therefore must not start. */
    public boolean isRetired() {
        return retired;
    }

    /** Returns whether the member has never had a log or a snapshot. */
    public boolean isNew() {
        return damage() == null && !log.hasEntries() && snapshots.latest() == null;
    }

    /** Returns the voters to assume during a repair. They never allow the member to elect itself. */
    public List<String> formerVoters() {
        return audit.hasOtherVoters() ? audit.voters() : List.of();
    }

    /** Returns the latest recovery from lost quorum. A member that needs a repair must not resume one. */
    public RecoveryFiles.@Nullable Stored recovery() {
        return damage() == null ? audit.recovery : null;
    }

    /** Opens intact files for writing. */
    public void open() throws IOException {
        open(audit.log, audit.snapshot, audit.currentMark());
        long term = audit.last().term();
        if (meta.getTerm() < term) {
            LOGGER.atWarn()
                    .addKeyValue("file", directory.resolve(MetaFile.NAME))
                    .addKeyValue("term", term)
                    .log("the Raft term and vote are missing; continuing with the term of the last log entry");
            meta.setTermAndVotedFor(term, Peers.peer(self));
        }
    }

    private void open(LogContents contents, @Nullable SnapshotMeta snapshot, Mark current) throws IOException {
        log.open(contents);
        snapshots.open(snapshot);
        mark.open(current);
        opened = true;
        cluster.save();
    }

    /** Moves the files into a directory of their own, and opens empty ones. Returns that directory. */
    Path setAside(String reason, Instant now) throws IOException {
        String name = pending == null || pending.aside().isEmpty()
                ? SetAsideData.PREFIX + ASIDE_TIME.format(now)
                : pending.aside();
        new RepairFile(reason, name).write(directory);
        Path aside = directory.resolve(name);
        PrivateFiles.createDirectory(aside);
        for (String each : List.of(
                LOG,
                SNAPSHOTS,
                MarkFile.NAME,
                RecoveryFiles.NAME,
                RecoveryFiles.SUPERSEDED,
                ForcedPeersFile.NAME,
                IdentityFile.NAME,
                MetaFile.NAME)) {
            Path file = directory.resolve(each);
            if (Files.notExists(file)) {
                continue;
            }
            if (Files.exists(aside.resolve(each))) {
                // An interrupted repair copied this from the quorum that has just responded.
                FileUtils.forceDelete(file.toFile());
            } else {
                DurableFile.rename(file, aside.resolve(each));
            }
        }
        meta.setTermAndVotedFor(meta.getTerm(), meta.getVotedFor());
        open(LogContents.EMPTY, null, new Mark(Position.NONE, Position.NONE, Position.NONE, formerVoters()));
        return aside;
    }
}
