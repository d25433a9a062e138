package dev.praetor.server.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.request.DeregisterRequestBuilder;
import dev.praetor.state.Applied;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Replays a log of random registrations and restarts members at arbitrary positions. */
class StatusIndexesTest {

    private static final int ROUNDS = 500;
    private static final List<String> NODES = List.of("one", "two");
    private static final List<String> CHECKS = List.of("a", "B");
    private static final List<String> STATUSES = List.of("passing", "passing", "warning", "critical");

    private final long seed = Seed.VALUE;
    private final Random random = new Random(seed);

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private Command command() {
        if (random.nextInt(8) == 0) {
            return new Command(
                    MessageType.DEREGISTER,
                    new DeregisterRequestBuilder()
                            .node(any(NODES))
                            .checkId(random.nextBoolean() ? any(CHECKS) : "")
                            .build());
        }
        HealthCheck check = new HealthCheckBuilder()
                .checkId(any(CHECKS))
                .status(any(STATUSES))
                .output("o" + random.nextInt(3))
                .build();
        return new Command(
                MessageType.REGISTER,
                new RegisterRequestBuilder()
                        .node(any(NODES))
                        .address("10.0.0.1")
                        .check(check)
                        .build());
    }

    /** A log with the state and the tracked statuses after each entry. */
    private static final class Log {

        final StateMachine machine = new StateMachine();
        final List<Command> commands = new ArrayList<>();
        final List<StateSnapshot> states = new ArrayList<>();
        final List<StatusIndexes> tracked = new ArrayList<>();
        final Map<String, Long> expectedIndexes = new HashMap<>();
        final Map<String, String> statuses = new HashMap<>();
    }

    private static void forEachCheck(StateSnapshot state, Consumer<HealthCheck> visitor) {
        NODES.forEach(node -> CatalogReads.checks(state, node).forEach(visitor));
    }

    private Log log(int length) {
        Log log = new Log();
        StatusIndexes indexes = new StatusIndexes();
        for (int index = 1; index <= length; index++) {
            log.commands.add(command());
            Applied applied = log.machine.apply(index, log.commands.getLast());
            StateSnapshot state = log.machine.snapshot();
            indexes.changed(state, applied.changes());
            log.states.add(state);
            log.tracked.add(new StatusIndexes(indexes.statuses(), indexes.lastIndex(), indexes.floor()));
            recordExpected(log, state, index);
        }
        return log;
    }

    private static void recordExpected(Log log, StateSnapshot state, long index) {
        Map<String, String> current = new HashMap<>();
        forEachCheck(state, check -> current.put(check.node() + check.checkId(), check.status()));
        current.forEach((check, status) -> {
            if (!status.equals(log.statuses.get(check))) {
                log.expectedIndexes.put(check, index);
            }
        });
        log.statuses.clear();
        log.statuses.putAll(current);
    }

    private static void check(StatusIndexes indexes, Log log, boolean all, String description) {
        forEachCheck(log.machine.snapshot(), check -> {
            Long found = indexes.of(check);
            Long expected = check.status().equals(HealthCheck.PASSING)
                    ? null
                    : log.expectedIndexes.get(check.node() + check.checkId());
            if (found != null || all) {
                assertThat(found).as("%s: %s", description, check).isEqualTo(expected);
            }
        });
    }

    @Test
    void tracksStatusChangesButNotOutputChanges() {
        for (int round = 0; round < ROUNDS; round++) {
            Log log = log(40);
            check(log.tracked.getLast(), log, true, "seed " + seed + " round " + round);
        }
    }

    @Test
    void reportsNoWrongIndexAfterRestart() {
        for (int round = 0; round < ROUNDS; round++) {
            Log log = log(60);
            int saved = random.nextInt(60);
            int snapshot = random.nextInt(60);
            StatusIndexes indexes = log.tracked.get(saved);
            StateMachine machine = new StateMachine();
            machine.restore(log.states.get(snapshot));
            indexes.replaced(machine.snapshot());
            for (int position = snapshot + 1; position < 60; position++) {
                Applied applied = machine.apply(position + 1, log.commands.get(position));
                indexes.changed(machine.snapshot(), applied.changes());
            }
            String description =
                    "seed " + seed + " round " + round + ", remembered at " + saved + ", begun at " + snapshot;
            check(indexes, log, saved >= snapshot, description);
        }
    }

    @Test
    void userRestoreClearsAllStatuses() {
        Log log = log(40);
        StatusIndexes indexes = log.tracked.getLast();
        log.machine.replace(41, log.states.get(20), false);
        indexes.replaced(log.machine.snapshot());
        assertThat(indexes.statuses()).isEmpty();
    }
}
