package dev.praetor.state.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.table.Table;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchemaTest {

    private static final Schema SCHEMA = StateModules.SCHEMA;
    private static final int NEXT = SCHEMA.tables().size();

    /** Released servers cannot read anything else, so every later table and command needs a cluster version. */
    @Test
    void baselineIsFrozen() {
        assertThat(SCHEMA.baseline())
                .extracting(descriptor -> descriptor.table().name())
                .containsExactly(
                        "kvs",
                        "tombstones",
                        "sessions",
                        "session_checks",
                        "nodes",
                        "services",
                        "checks",
                        "service_names",
                        "marks",
                        "extinctions",
                        "counters",
                        "coordinates",
                        "autopilot-config",
                        "kept",
                        "acl-tokens",
                        "acl-policies",
                        "acl-roles",
                        "acl-binding-rules",
                        "acl-auth-methods",
                        "prepared-queries",
                        "federation-states",
                        "config-entries");
        assertThat(SCHEMA.commands())
                .filteredOn(command -> command.version() == ClusterVersion.BASELINE)
                // Released servers skip this one, and StateHasherTest shows that it changes nothing.
                .filteredOn(command -> command != SystemStateModule.CHECKPOINT)
                .extracting(CommandType::number)
                .containsExactly(0, 1, 2, 3, 5, 6, 7, 8, 9, 11, 17, 18, 19, 20, 22, 23, 24, 25, 26, 27, 28, 30, 31, 63);
    }

    @Test
    void rejectsTakenOrSkippedPosition() {
        assertRejected(TableDescriptor.internal(table(NEXT - 1, "new")), "table new has position " + (NEXT - 1));
        assertRejected(TableDescriptor.internal(table(NEXT + 1, "new")), "the next free position is " + NEXT);
    }

    @Test
    void rejectsTakenName() {
        assertRejected(TableDescriptor.internal(table(NEXT, "kvs")), "two tables are named kvs");
    }

    @Test
    void rejectsTakenRecordType() {
        assertRejected(
                TableDescriptor.exported(table(NEXT, "new"), RecordType.KVS).loadedWith(Widgets.FEATURE),
                "record type KVS");
    }

    @Test
    void rejectsRecordsThatNothingLoads() {
        assertRejected(TableDescriptor.exported(table(NEXT, "new"), RecordType.INTENTION), "no feature loads them");
    }

    @Test
    void rejectsTakenCommandNumber() {
        assertThatThrownBy(() -> SCHEMA.with(new StateModule(List.of(), List.of(command(2)))))
                .hasMessage("commands KVS and NEW both have type number 2");
    }

    @Test
    void rejectsTheNumberOfNoOpEntries() {
        assertThatThrownBy(() -> command(126)).hasMessage("command NEW has type number 126; use 0 to 125");
    }

    private static void assertRejected(TableDescriptor table, String message) {
        assertThatThrownBy(() -> SCHEMA.with(new StateModule(List.of(table), List.of())))
                .hasMessageContaining(message);
    }

    private static Table<Widgets.Widget> table(int position, String name) {
        return new Table<>(position, name, ClusterVersion.NEWEST, Widgets.TABLE.codec(), _ -> new byte[1], _ -> 0);
    }

    private static CommandType command(int number) {
        return CommandType.of(
                "NEW", number, ClusterVersion.NEWEST, KVSRequestCodec.INSTANCE, (_, _) -> null, "fsm.new");
    }
}
