package dev.praetor.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.coordinate.CoordinateBatch;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandFailedException;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.InternalSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command whose handler throws after it has written is undone, in the same way on every server. */
final class FailingCommandTest {

    private static final Command REGISTER = register("10.0.0.1", () -> {});

    private final List<CommandFailedException> failures = new ArrayList<>();
    private final StateMachine machine = new StateMachine(0, failures::add);

    /** The node is written first. Comparing the service with the stored one then runs {@code midway}. */
    private static Command register(String address, Runnable midway) {
        Object value = new AbstractList<String>() {
            @Override
            public String get(int position) {
                midway.run();
                return "value";
            }

            @Override
            public int size() {
                return 1;
            }
        };
        ConnectProxyConfig proxy =
                new ConnectProxyConfigBuilder().config(Map.of("key", value)).build();
        return new Command(
                MessageType.REGISTER,
                Machine.node("delta")
                        .address(address)
                        .service(Machine.service("web", "web").proxy(proxy).build())
                        .build());
    }

    /**
     * Coordinates are written without a savepoint. The second one of this batch has no node, which no decoder produces.
     */
    private static Command brokenCoordinates() {
        Coord position = new Coord(Collections.nCopies(8, 0.1), 1.5, 0, 1e-5);
        return new Command(
                MessageType.COORDINATES,
                new CoordinateBatch(
                        List.of(new Coordinate("delta", "", "", position), new Coordinate(null, "", "", position))));
    }

    private String address() {
        return CatalogReads.node(machine.snapshot(), "delta").address();
    }

    private static int recurse(int remaining) {
        return remaining == 0 ? 0 : 1 + recurse(remaining - 1);
    }

    private static byte[] bytes(StateMachine machine) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        InternalSnapshot.write(machine.snapshot(), out);
        return out.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 17, 10_000})
    void changesNothingWhateverTheBatchSize(int batch) throws IOException {
        Command failing = brokenCoordinates();
        StateMachine withoutFailures = new StateMachine();
        RandomCommands commands = new RandomCommands(Seed.VALUE);
        for (long index = 1; index <= 4_100; index++) {
            if (index % 2_000 == 0 || index == 4_001) {
                assertThat(machine.apply(index, failing).result())
                        .isEqualTo(new ApplyError("internal error applying the COORDINATES command at Raft index "
                                + index + "; nothing was changed, see the server log"));
                continue;
            }
            Command command = index == 1 ? REGISTER : commands.next(index);
            assertThat(machine.apply(index, command).result())
                    .isEqualTo(withoutFailures.apply(index, command).result());
            if (index % batch == 0) {
                machine.snapshot();
            }
        }

        assertThat(bytes(machine)).isEqualTo(bytes(withoutFailures));
        assertThat(failures)
                .hasSize(3)
                .allSatisfy(failure -> assertThat(failure).hasCauseInstanceOf(NullPointerException.class));
    }

    @Test
    void resultDoesNotDependOnTheStackOfTheApplyThread() {
        machine.apply(1, REGISTER);

        Applied deep = machine.apply(2, register("10.0.0.2", () -> recurse(150_000)));

        assertThat(deep.result()).isNull();
        assertThat(address()).isEqualTo("10.0.0.2");
        assertThat(failures).isEmpty();
    }

    @Test
    void endlessRecursionFails() {
        machine.apply(1, REGISTER);

        assertThat(machine.apply(2, register("10.0.0.2", () -> recurse(Integer.MAX_VALUE)))
                        .result())
                .isInstanceOf(ApplyError.class);
        assertThat(address()).isEqualTo("10.0.0.1");
        assertThat(machine.snapshot().index()).isEqualTo(2);
    }

    /** Another server may have enough memory to apply the command, so skipping it would make the replicas differ. */
    @Test
    void runningOutOfMemoryIsNotAResult() {
        machine.apply(1, REGISTER);
        Command command = register("10.0.0.2", () -> {
            throw new OutOfMemoryError();
        });

        assertThatThrownBy(() -> machine.apply(2, command)).isInstanceOf(OutOfMemoryError.class);
    }
}
