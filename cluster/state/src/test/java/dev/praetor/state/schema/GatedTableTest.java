package dev.praetor.state.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.request.RestoreRequest;
import dev.praetor.state.Applied;
import dev.praetor.state.RandomCommands;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.snapshot.InternalSnapshot;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.StateStreamWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares a server that has a gated feature with one from a release that lacks it. */
class GatedTableTest {

    private final Server older = new Server(StateModules.SCHEMA);
    private final Server newer = new Server(Widgets.SCHEMA);

    @Test
    void commandAndSchemaNameTheFeature() {
        assertThat(Widgets.TOGGLE.loads()).isEqualTo(Widgets.FEATURE);
        assertThat(Widgets.SCHEMA.loadedFeatures()).contains(Widgets.FEATURE);
    }

    @Test
    void raftSnapshotIsUnchangedUntilTheTableIsWritten() throws IOException {
        RandomCommands commands = new RandomCommands(1);
        for (long index = 1; index <= 200; index++) {
            Command command = commands.next(index);
            older.apply(command);
            newer.apply(command);
        }
        assertThat(newer.raftSnapshot()).isEqualTo(older.raftSnapshot());
    }

    @Test
    void olderReleaseNamesTheUnknownTable() throws IOException {
        newer.apply(Widgets.toggle("a"));
        byte[] snapshot = newer.raftSnapshot();
        assertThatThrownBy(() -> older.install(snapshot))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("table \"widgets\"");
    }

    @Test
    void missingTableLoadsAsEmpty() throws IOException {
        newer.install(older.raftSnapshot());
        assertThat(newer.widgets()).isEmpty();
        newer.apply(Widgets.toggle("a"));
        assertThat(newer.widgets()).containsExactly("a");
    }

    @Test
    void emptiedTableKeepsItsIndex() throws IOException {
        newer.apply(Widgets.toggle("a"));
        newer.apply(Widgets.toggle("a"));
        Server follower = new Server(Widgets.SCHEMA);
        follower.install(newer.raftSnapshot());
        assertThat(follower.widgets()).isEmpty();
        assertThat(follower.machine.snapshot().table(Widgets.TABLE).lastChange())
                .isEqualTo(2);
    }

    @Test
    void restoredRecordsStayKeptUntilTheFirstCommand() throws IOException {
        for (Command step : restoreSteps("a", "b")) {
            older.apply(step);
            newer.apply(step);
            assertThat(newer.raftSnapshot()).isEqualTo(older.raftSnapshot());
        }
        newer.install(older.raftSnapshot());
        assertThat(newer.widgets()).isEmpty();
        assertThat(newer.userSnapshot()).isEqualTo(older.userSnapshot());

        Applied applied = newer.apply(Widgets.toggle("c"));

        assertThat(newer.widgets()).containsExactly("a", "b", "c");
        assertThat(applied.changes().changes())
                .filteredOn(change -> change.table() == Widgets.TABLE)
                .hasSize(3);
        assertThat(newer.machine.snapshot().table(KeptTables.KEPT).rows().size())
                .isZero();
    }

    @Test
    void rejectedCommandMigratesNothing() throws IOException {
        restoreSteps("a").forEach(newer::apply);
        assertThat(newer.apply(Widgets.toggle("")).result()).isEqualTo(new ApplyError("missing ID"));
        older.install(newer.raftSnapshot());
        assertThat(older.userSnapshot()).isEqualTo(newer.userSnapshot());
    }

    @Test
    void restoreFillsATableThatIsInUse() throws IOException {
        newer.apply(new Command(MessageType.SYSTEM_METADATA, UsedFeatures.store(Widgets.FEATURE)));
        newer.apply(Widgets.toggle("old"));
        restoreSteps().forEach(newer::apply);
        assertThat(newer.widgets()).isEmpty();
        restoreSteps("a", "b").forEach(newer::apply);
        assertThat(newer.widgets()).containsExactly("a", "b");
    }

    /** Returns the commands that restore a user snapshot with these widgets. */
    private static List<Command> restoreSteps(String... ids) throws IOException {
        Server source = new Server(Widgets.SCHEMA);
        for (String id : ids) {
            source.apply(Widgets.toggle(id));
        }
        RestoreSteps steps = new RestoreSteps("restore", new ByteArrayInputStream(source.userSnapshot()));
        List<Command> commands = new ArrayList<>();
        for (RestoreRequest step = steps.next(); step != null; step = steps.next()) {
            commands.add(new Command(MessageType.RESTORE, step));
        }
        return commands;
    }

    private static final class Server {

        private final StateMachine machine;
        private long raftIndex;

        Server(Schema schema) {
            machine = new StateMachine(schema, 0, failure -> {
                throw failure;
            });
        }

        Applied apply(Command command) {
            raftIndex++;
            return machine.apply(raftIndex, command);
        }

        List<String> widgets() {
            return machine.snapshot().table(Widgets.TABLE).rows().prefix(new byte[0]).toList().stream()
                    .map(Widgets.Widget::id)
                    .toList();
        }

        byte[] raftSnapshot() throws IOException {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            InternalSnapshot.write(machine.snapshot(), out);
            return out.toByteArray();
        }

        byte[] userSnapshot() throws IOException {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            StateStreamWriter.write(machine.schema(), machine.snapshot(), out);
            return out.toByteArray();
        }

        void install(byte[] snapshot) throws IOException {
            machine.restore(InternalSnapshot.read(machine.schema(), new ByteArrayInputStream(snapshot)));
        }
    }
}
