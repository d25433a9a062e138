package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.Headroom;
import dev.praetor.consensus.jraft.storage.RocksLog;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.schema.Schema;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Computes the state after a member's whole log, and caches it until the log changes. Thread-safe. */
final class LoggedState {
    /** The memory that must be free for each command, because the published state keeps the rows that it replaces. */
    private static final long COMMAND_BYTES = 4 << 20;

    private final RocksLog log;
    private final Path directory;
    private final Schema schema;
    private final RaftStateMachine machine;

    @GuardedBy("this")
    private SoftReference<@Nullable Cached> cached = new SoftReference<>(null);

    private record Cached(LogId last, Set<CommandType> skipped, StateSnapshot state) {}

    LoggedState(RocksLog log, Path directory, Schema schema, RaftStateMachine machine) {
        this.log = log;
        this.directory = directory;
        this.schema = schema;
        this.machine = machine;
    }

    synchronized StateSnapshot get(Set<CommandType> skipped) throws IOException {
        RaftStateMachine.Checkpoint checkpoint = machine.checkpoint();
        LogEntry last = log.getEntry(log.getLastLogIndex());
        if (last == null || last.getId().getIndex() <= checkpoint.index()) {
            return checkpoint.state();
        }
        StateSnapshot previous = cachedState(last.getId(), skipped);
        if (previous != null) {
            return previous;
        }
        cached.clear();
        // Ignore failing commands here, because the apply thread will report them.
        StateMachine copy = new StateMachine(schema, 0, _ -> {});
        copy.restore(checkpoint.state());
        ChunkAssembler chunks = new ChunkAssembler();
        chunks.restore(checkpoint.partial());
        // A snapshot may have discarded configuration entries after the last applied command.
        LogId applied = new LogId(Math.max(checkpoint.index(), log.getFirstLogIndex() - 1), 0);
        Predicate<Command> wanted = command -> {
            if (skipped.contains(command.type())) {
                return false;
            }
            Headroom.PROCESS.require(COMMAND_BYTES, "replaying the uncommitted Raft log");
            return true;
        };
        LogId replayed = new LogReplay(copy, chunks, wanted).replayAfter(applied, log, directory);
        StateSnapshot state = copy.snapshot();
        cached = new SoftReference<>(new Cached(replayed, skipped, state));
        return state;
    }

    @GuardedBy("this")
    private @Nullable StateSnapshot cachedState(LogId last, Set<CommandType> skipped) {
        Cached previous = cached.get();
        return previous != null
                        && previous.last().equals(last)
                        && previous.skipped().equals(skipped)
                ? previous.state()
                : null;
    }
}
