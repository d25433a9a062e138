package dev.praetor.state.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Machine;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.snapshot.InternalSnapshot;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.table.Transaction;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SystemMetadataTest {

    private final Machine machine = new Machine();

    private void apply(String op, String key, String value, long index) {
        SystemMetadataEntry entry = new SystemMetadataEntry(key, value, new RaftIndex(0, index));
        assertThat(machine.apply(
                        MessageType.SYSTEM_METADATA, new SystemMetadataRequest("dc1", op, entry, new WriteRequest(""))))
                .isNull();
    }

    private void put(String key, String value) {
        apply("upsert", key, value, 0);
    }

    private static List<String> keys(StateSnapshot state, String prefix) {
        return SystemMetadata.withPrefix(state, prefix).stream()
                .map(SystemMetadataEntry::key)
                .toList();
    }

    @Test
    void findsEntriesByKeyPrefix() {
        put("a/2", "x");
        put("a/1", "x");
        put("ä/1", "x");
        put("b", "x");
        assertThat(keys(machine.snapshot(), "a/")).containsExactly("a/1", "a/2");
        assertThat(keys(machine.snapshot(), "ä")).containsExactly("ä/1");
        assertThat(keys(machine.snapshot(), "")).hasSize(4);
        assertThat(SystemMetadata.get(machine.snapshot(), "a/")).isNull();
    }

    @Test
    void deleteWithStaleIndexKeepsTheEntry() {
        put("a", "1");
        long first = machine.index();
        put("a", "2");
        assertThat(SystemMetadata.get(machine.snapshot(), "a"))
                .isEqualTo(new SystemMetadataEntry("a", "2", new RaftIndex(first, machine.index())));
        apply("delete", "a", "", first);
        assertThat(SystemMetadata.get(machine.snapshot(), "a")).isNotNull();
        apply("delete", "a", "", first + 1);
        assertThat(SystemMetadata.get(machine.snapshot(), "a")).isNull();
        put("a", "3");
        apply("delete", "a", "", 0);
        assertThat(SystemMetadata.get(machine.snapshot(), "a")).isNull();
    }

    @Test
    void skipsMalformedRestoredEntries() {
        Transaction tables = new Transaction(StateModules.SCHEMA.emptyState().tables());
        tables.begin(1);
        SystemMetadata.put(tables, new SystemMetadataEntry("a/1", "x", new RaftIndex(1, 1)));
        KeptRecord good = tables.table(KeptTables.KEPT).rows().first();
        tables.put(KeptTables.KEPT, new KeptRecord(good.type(), good.key(), Bytes.of("no msgpack")));
        assertThat(SystemMetadata.get(tables, "a/1")).isNull();
        assertThat(SystemMetadata.withPrefix(tables, "a/")).isEmpty();
    }

    @Test
    void entriesSurviveRaftAndUserSnapshots() throws IOException {
        put("praetor/x", "1");
        SystemMetadataEntry written = SystemMetadata.get(machine.snapshot(), "praetor/x");
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        InternalSnapshot.write(machine.snapshot(), snapshot);
        assertThat(SystemMetadata.get(
                        InternalSnapshot.read(StateModules.SCHEMA, new ByteArrayInputStream(snapshot.toByteArray())),
                        "praetor/x"))
                .isEqualTo(written);

        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        StateStreamWriter.write(machine.snapshot(), archive);
        Machine other = new Machine();
        RestoreSteps steps = new RestoreSteps("r", new ByteArrayInputStream(archive.toByteArray()));
        for (RestoreRequest step = steps.next(); step != null; step = steps.next()) {
            other.apply(MessageType.RESTORE, step);
        }
        assertThat(SystemMetadata.get(other.snapshot(), "praetor/x")).isEqualTo(written);
    }
}
