package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import dev.praetor.consensus.CommandCodec;
import dev.praetor.consensus.jraft.storage.RocksLog;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Applies log entries, committed or not, to a state machine that Raft does not use. Confined to one thread.
 *
 * @param wanted selects the commands to apply
 */
record LogReplay(StateMachine machine, ChunkAssembler chunks, Predicate<Command> wanted) {
    /** Applies the entries after {@code applied}, and returns the ID of the last one. Errors name the directory. */
    LogId replayAfter(LogId applied, RocksLog log, Path directory) throws IOException {
        LogId last = applied;
        long end = log.getLastLogIndex();
        for (long index = applied.getIndex() + 1; index <= end; index++) {
            LogEntry entry = log.getEntry(index);
            if (entry == null) {
                throw new IOException("entry " + index + " is not in the log in " + directory);
            }
            if (entry.getId().getTerm() == 0) {
                // The placeholder that JRaft writes after installing a snapshot.
                break;
            }
            apply(entry);
            last = entry.getId().copy();
        }
        return last;
    }

    void apply(LogEntry entry) {
        long term = entry.getId().getTerm();
        chunks.observeTerm(term);
        if (entry.getType() != EntryType.ENTRY_TYPE_DATA) {
            return;
        }
        ByteBuffer data = entry.getData();
        byte[] encoded = Chunks.isChunk(data) ? chunks.add(term, data) : bytes(data);
        Command command = encoded == null ? null : CommandCodec.decode(machine.schema(), encoded);
        if (command == null || !wanted.test(command)) {
            return;
        }
        machine.apply(entry.getId().getIndex(), command);
        // The state machine keeps each command until the next snapshot.
        machine.snapshot();
    }

    private static byte @Nullable [] bytes(ByteBuffer data) {
        byte[] bytes = new byte[data.remaining()];
        data.get(data.position(), bytes);
        return bytes;
    }
}
