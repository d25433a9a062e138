package dev.praetor.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.praetor.base.Bytes;
import dev.praetor.model.history.Author;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Applied;
import dev.praetor.state.command.Command;
import dev.praetor.state.history.Recorder;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordingMemoryTest {

    @Test
    void encodesEachRowOnlyWhenItsRecordIsDue() {
        DirEntryBuilder entry = new DirEntryBuilder().value(Bytes.wrap(new byte[500_000]));
        StateMachine machine = new StateMachine();
        for (int index = 1; index <= 100; index++) {
            machine.apply(
                    index, command("set", entry.key(Bytes.of("k/" + index)).build()));
        }
        Applied deletion = machine.apply(
                101, command("delete-tree", entry.key(Bytes.of("k/")).build()));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<Long> allocated = new ArrayList<>();
        long before = threads.getCurrentThreadAllocatedBytes();
        Recorder.record(
                deletion.changes().commands().getFirst(),
                0,
                Author.CLUSTER,
                _ -> false,
                _ -> allocated.add(threads.getCurrentThreadAllocatedBytes() - before));
        assertThat(allocated).hasSize(100);
        assertThat(allocated.getFirst()).isLessThan(allocated.getLast() / 4);
    }

    private static Command command(String operation, DirEntry entry) {
        return new Command(MessageType.KVS, new KVSRequest("", operation, entry, new WriteRequest("")));
    }
}
