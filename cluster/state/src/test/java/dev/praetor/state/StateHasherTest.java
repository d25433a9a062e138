package dev.praetor.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.build.SeedSource;
import dev.praetor.model.replicas.Checkpoint;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.snapshot.InternalSnapshot;
import dev.praetor.state.snapshot.StateHasher;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.table.Table;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

class StateHasherTest {
    private static final String SALT = "salt";

    @ParameterizedTest
    @SeedSource(count = 4)
    void proposerFollowerAndRestartedServerHaveEqualHashes(long seed) throws IOException {
        RandomCommands commands = new RandomCommands(seed);
        StateMachine proposer = new StateMachine();
        StateMachine follower = new StateMachine();
        StateMachine restarted = new StateMachine();
        for (long index = 1; index <= 2_000; index++) {
            Command command = commands.next(index);
            Command decoded = new Command(command.type(), recode(command.type().codec(), command.request()));
            proposer.apply(index, command);
            follower.apply(index, decoded);
            restarted.apply(index, decoded);
            if (index % 50 == 0) {
                restarted.restore(InternalSnapshot.read(
                        StateModules.SCHEMA, new ByteArrayInputStream(bytes(restarted.snapshot()))));
            }
            if (index % 10 == 0) {
                assertThat(StateHasher.hash(proposer.snapshot(), SALT))
                        .as("seed %d index %d", seed, index)
                        .isEqualTo(StateHasher.hash(follower.snapshot(), SALT))
                        .isEqualTo(hashRowByRow(restarted.snapshot()));
            }
        }
    }

    @Test
    void hashChangesExactlyWhenTheRowsOfItsTableDo() {
        RandomCommands commands = new RandomCommands(Seed.VALUE);
        StateMachine machine = new StateMachine();
        for (long index = 1; index <= 500; index++) {
            StateSnapshot before = machine.snapshot();
            machine.apply(index, commands.next(index));
            Map<String, String> old = StateHasher.hash(before, SALT);
            Map<String, String> current = StateHasher.hash(machine.snapshot(), SALT);
            for (Table<?> table : StateModules.SCHEMA.tables()) {
                assertThat(old.get(table.name()).equals(current.get(table.name())))
                        .as("%s at %d", table, index)
                        .isEqualTo(rows(before, table).equals(rows(machine.snapshot(), table)));
            }
        }
    }

    @Test
    void hashesOfEmptyTablesDependOnTheSaltAndTheName() {
        StateSnapshot empty = new StateMachine().snapshot();
        assertThat(StateHasher.hash(empty, "a").values())
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(StateHasher.hash(empty, "b").values());
    }

    @Test
    void checkpointExposesTheStateAndLeavesItAsOnAServerThatSkipsIt() throws IOException {
        RandomCommands commands = new RandomCommands(Seed.VALUE);
        StateMachine current = new StateMachine();
        StateMachine older = new StateMachine();
        Map<Long, StateSnapshot> observed = new HashMap<>();
        current.observeCheckpoints((index, _, state) -> observed.put(index, state));
        for (long index = 1; index <= 300; index++) {
            if (index % 7 == 0) {
                current.apply(index, new Command(SystemStateModule.CHECKPOINT, new Checkpoint("id", SALT)));
                assertThat(bytes(older.snapshot()))
                        .isEqualTo(bytes(current.snapshot()))
                        .isEqualTo(bytes(observed.get(index)));
            } else {
                Command command = commands.next(index);
                current.apply(index, command);
                older.apply(index, command);
            }
        }
    }

    private static List<?> rows(StateSnapshot state, Table<?> table) {
        return state.table(table).rows().prefix(new byte[0]).toList();
    }

    private static Map<String, String> hashRowByRow(StateSnapshot state) {
        StateHasher hasher = new StateHasher(state, SALT);
        return Stream.generate(() -> hasher.step(1))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }

    @SuppressWarnings("unchecked") // the request and the codec come from one command
    private static <T extends Record> T recode(Codec<T> codec, Record request) {
        MsgpackWriter out = MsgpackWriter.withoutToken();
        codec.writeMsgpack((T) request, out);
        return MsgpackReader.decode(out.toByteArray(), codec);
    }

    private static byte[] bytes(StateSnapshot state) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        InternalSnapshot.write(state, out);
        return out.toByteArray();
    }
}
