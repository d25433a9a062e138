package dev.praetor.consensus.jraft;

import dev.praetor.base.memory.Headroom;
import dev.praetor.consensus.UnknownCommandException;
import dev.praetor.consensus.jraft.repair.ReadableData;
import dev.praetor.consensus.jraft.repair.StoppedMember;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.machine.StateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The state in a stopped member's files, including uncommitted entries. Leaving those out could lose acknowledged
 * writes, because a member learns of a commit only afterward.
 *
 * @param term the term of the last entry
 * @param complete false if damage or an unfinished repair may have cost entries that the member once had
 * @param warnings how the state may differ from the cluster's
 */
public record StoredState(StateSnapshot state, long term, boolean complete, List<String> warnings) {
    private static final long STEP_BYTES = 4 << 20;

    /**
     * Replays the files without starting Raft or changing them. Blocks.
     *
     * @param firstOffset the index offset of a new server's state machine
     * @throws IOException if a server is using the files, or no state can be read
     * @throws MemoryLimitException if the state does not fit in the heap
     */
    public static StoredState read(Path directory, long firstOffset) throws IOException {
        try (StoppedMember member = new StoppedMember(directory)) {
            return replay(new ReadableData(member), firstOffset);
        } catch (UnknownCommandException | MsgpackException unknown) {
            throw new IOException(unknown.getMessage() + "; use the release that wrote this data", unknown);
        }
    }

    private static StoredState replay(ReadableData data, long firstOffset) throws IOException {
        List<String> warnings = new ArrayList<>();
        StateMachine machine = new StateMachine(firstOffset, failure -> {
            if (warnings.isEmpty()) {
                warnings.add("at least one write was skipped: " + failure.getMessage());
            }
        });
        ChunkAssembler chunks = new ChunkAssembler();
        Path snapshot = data.snapshot();
        if (snapshot != null) {
            load(snapshot, machine, chunks);
        }
        LogReplay replay = new LogReplay(machine, chunks, _ -> true);
        Position last = data.replay(entry -> {
            requireMemory();
            replay.apply(entry);
        });
        StateSnapshot state = machine.snapshot();
        for (String name : UsedFeatures.names(state)) {
            if (!ClusterVersion.NEWEST.names().contains(name)) {
                throw new IOException(
                        "this release lacks the feature \"" + name + "\"; use the release that wrote this data");
            }
        }
        String loss = data.loss();
        if (loss != null) {
            warnings.add("any writes after " + last + " are missing, even if they were acknowledged: " + loss);
        }
        warnings.addAll(data.warnings());
        return new StoredState(state, last.term(), loss == null, warnings);
    }

    private static void load(Path snapshot, StateMachine machine, ChunkAssembler chunks) throws IOException {
        SnapshotContent content = SnapshotContent.load(machine.schema(), snapshot, StoredState::requireMemory);
        machine.restore(content.state());
        chunks.restore(content.partial());
    }

    private static void requireMemory() {
        Headroom.PROCESS.require(STEP_BYTES, "the server's state");
    }
}
