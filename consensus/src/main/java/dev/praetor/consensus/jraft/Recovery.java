package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.GuardedListener;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.UnknownCommandException;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.storage.RocksLog;
import dev.praetor.consensus.jraft.storage.SnapshotDirectory;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Applies {@code peers.json}, the offline way to recover from lost quorum, by replacing the configuration of a stopped
 * member. The whole log, committed or not, is compacted into a snapshot with the new configuration, and the log is
 * cleared. This avoids appending an entry that could differ from another survivor's entry at the same index and term.
 * After a crash {@code peers.json} is still there, so the next start repeats the recovery.
 *
 * <p>If the new configuration keeps no quorum of the old voters, writes may be lost, and the snapshot skips their
 * indexes. It skips Raft indexes instead of raising the offset, so that survivors with equal Raft positions still have
 * equal states.
 */
final class Recovery {

    static final Command SKIP_LOST_INDEXES = new Command(MessageType.RESTORE, RestoreRequest.RECOVERY);

    private final JRaftSettings settings;
    private final RocksLog log;
    private final StateMachine machine;
    private final SnapshotFiles files;
    private final ChunkAssembler chunks = new ChunkAssembler();

    /** The voters in the member's snapshot, as Raft names them. */
    private List<String> snapshotVoters = List.of();

    private Recovery(JRaftSettings settings, RocksLog log, StateMachine machine) {
        this.settings = settings;
        this.log = log;
        this.machine = machine;
        this.files = new SnapshotFiles(machine.schema());
    }

    /**
     * Applies {@code peers.json} if it exists, and returns whether it did.
     *
     * @param machine an empty state machine; afterwards it holds the same state as the snapshot
     * @param listener sees the entries that the snapshot replaces, as it would at a normal start
     * @throws ConsensusStartException if the file cannot be applied, in which case nothing was changed
     */
    static boolean run(JRaftSettings settings, RocksLog log, StateMachine machine, CommitListener listener) {
        PeersFile file = new PeersFile(settings.peersDirectory());
        List<Member> members = file.read(settings.self().id());
        if (members.isEmpty()) {
            return false;
        }
        new Recovery(settings, log, machine).replace(members, new GuardedListener(listener));
        file.delete();
        return true;
    }

    private void replace(List<Member> members, CommitListener listener) {
        try {
            SnapshotBackup backup = new SnapshotBackup(settings.snapshots());
            backup.revert();
            LogId snapshotId = readSnapshot();
            listener.replaced(machine.snapshot());
            LogId last = new LogReplay(log, settings.directory(), machine, chunks, _ -> true, listener)
                    .replayAfter(snapshotId);
            if (last.getIndex() == 0) {
                throw new IOException(
                        "refused to recover cluster with no initial state, this is probably an operator error");
            }
            if (!keepsQuorum(members, lastVoters(snapshotId, last))) {
                last = new LogId(last.getIndex() + RestoreRequest.SKIPPED_INDEXES, last.getTerm());
                machine.apply(last.getIndex(), SKIP_LOST_INDEXES);
                listener.restored(machine.snapshot(), SKIP_LOST_INDEXES);
            }
            if (last.getIndex() == snapshotId.getIndex()) {
                backup.moveAside(snapshotId.getIndex());
            }
            listener.beforeSnapshot();
            writeSnapshot(last, members);
            backup.drop();
            log.clear();
        } catch (IOException | MsgpackException | UnknownCommandException cause) {
            throw new ConsensusStartException("recovery failed: " + cause.getMessage(), cause);
        }
    }

    private List<String> lastVoters(LogId snapshotId, LogId last) {
        for (long index = last.getIndex(); index > snapshotId.getIndex(); index--) {
            LogEntry entry = log.getEntry(index);
            if (entry != null && entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                return entry.getPeers().stream().map(PeerId::toString).toList();
            }
        }
        return snapshotVoters;
    }

    private static boolean keepsQuorum(List<Member> members, List<String> oldVoters) {
        long kept = members.stream()
                .filter(member -> member.voter()
                        && oldVoters.contains(Peers.peer(member.id()).toString()))
                .count();
        return kept > oldVoters.size() / 2;
    }

    private SnapshotDirectory open() throws IOException {
        SnapshotDirectory snapshots = new SnapshotDirectory(settings.snapshots(), EngineOptions.raft());
        if (!snapshots.init(null)) {
            throw new IOException("cannot read the snapshots in " + settings.snapshots());
        }
        return snapshots;
    }

    private LogId readSnapshot() throws IOException {
        SnapshotReader reader = open().open();
        if (reader == null) {
            return new LogId(0, 0);
        }
        try (reader) {
            SnapshotFiles.Content content = files.load(Path.of(reader.getPath()), () -> {});
            machine.restore(content.state());
            chunks.restore(content.partial());
            SnapshotMeta meta = reader.load();
            snapshotVoters = List.copyOf(meta.getPeersList());
            return new LogId(meta.getLastIncludedIndex(), meta.getLastIncludedTerm());
        }
    }

    private void writeSnapshot(LogId last, List<Member> members) throws IOException {
        SnapshotDirectory snapshots = open();
        SnapshotWriter writer = snapshots.create();
        if (writer == null) {
            throw new IOException("cannot write a snapshot to " + settings.snapshots());
        }
        try (writer) {
            files.save(new SnapshotFiles.Content(machine.snapshot(), chunks.partial()), Path.of(writer.getPath()));
            SnapshotMeta.Builder meta = SnapshotMeta.newBuilder()
                    .setLastIncludedIndex(last.getIndex())
                    .setLastIncludedTerm(last.getTerm());
            for (Member member : members) {
                if (member.voter()) {
                    meta.addPeers(Peers.peer(member.id()).toString());
                } else {
                    meta.addLearners(Peers.nonVoter(member.id()).toString());
                }
            }
            if (!writer.addFile(SnapshotFiles.NAME) || !writer.saveMeta(meta.build())) {
                throw new IOException("cannot write a snapshot to " + writer.getPath());
            }
        }
        if (snapshots.getLastSnapshotIndex() != last.getIndex()) {
            throw new IOException("cannot write a snapshot to " + settings.snapshots());
        }
        DurableFile.syncDirectory(settings.snapshots());
    }
}
