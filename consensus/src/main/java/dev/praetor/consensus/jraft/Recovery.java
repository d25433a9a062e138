package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.GuardedListener;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.UnknownCommandException;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.storage.Mark;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.consensus.jraft.storage.RocksLog;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.io.IOException;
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
 *
 * <p>JRaft never installs a snapshot with a lower index than a member's own. So a survivor whose log was longer than
 * the elected leader's gives up its data in a {@link dev.praetor.consensus.jraft.repair repair}.
 */
final class Recovery {

    static final Command SKIP_LOST_INDEXES = new Command(MessageType.RESTORE, RestoreRequest.RECOVERY);

    private final JRaftSettings settings;
    private final RocksLog log;
    private final StateMachine machine;
    private final RaftFiles files;
    private final ChunkAssembler chunks = new ChunkAssembler();

    /** The voters in the member's snapshot, as Raft names them. */
    private List<String> snapshotVoters = List.of();

    private Recovery(JRaftSettings settings, RaftFiles files, StateMachine machine) {
        this.settings = settings;
        this.log = files.log;
        this.machine = machine;
        this.files = files;
    }

    /**
     * Applies {@code peers.json} if it exists, and returns whether it did.
     *
     * @param machine an empty state machine; afterwards it holds the same state as the snapshot
     * @param listener sees the entries that the snapshot replaces, as it would at a normal start
     * @throws ConsensusStartException if the file cannot be applied, in which case nothing was changed
     */
    static boolean run(JRaftSettings settings, RaftFiles files, StateMachine machine, CommitListener listener) {
        PeersFile file = new PeersFile(settings.peersDirectory());
        List<Member> members = file.read(settings.self().id());
        if (members.isEmpty()) {
            return false;
        }
        new Recovery(settings, files, machine).replace(members, new GuardedListener(listener));
        file.delete();
        return true;
    }

    private void replace(List<Member> members, CommitListener listener) {
        try {
            SnapshotBackup backup = new SnapshotBackup(settings.snapshots());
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
                files.snapshots.open(null);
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

    private LogId readSnapshot() throws IOException {
        SnapshotMeta meta = files.snapshots.latest();
        if (meta == null) {
            return new LogId(0, 0);
        }
        SnapshotContent content = SnapshotContent.load(machine.schema(), files.snapshots.path(meta), () -> {});
        machine.restore(content.state());
        chunks.restore(content.partial());
        snapshotVoters = List.copyOf(meta.getPeersList());
        return new LogId(meta.getLastIncludedIndex(), meta.getLastIncludedTerm());
    }

    private void writeSnapshot(LogId last, List<Member> members) throws IOException {
        SnapshotMeta.Builder builder =
                SnapshotMeta.newBuilder().setLastIncludedIndex(last.getIndex()).setLastIncludedTerm(last.getTerm());
        for (Member member : members) {
            if (member.voter()) {
                builder.addPeers(Peers.peer(member.id()).toString());
            } else {
                builder.addLearners(Peers.nonVoter(member.id()).toString());
            }
        }
        SnapshotMeta meta = builder.build();
        files.snapshots.save(meta, new SnapshotContent(machine.snapshot(), chunks.partial()));
        Position end = Position.of(meta);
        files.mark.open(new Mark(end, end, end.index(), end, Mark.votersOf(meta)));
    }
}
