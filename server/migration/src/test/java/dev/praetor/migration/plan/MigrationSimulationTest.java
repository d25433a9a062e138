package dev.praetor.migration.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import dev.praetor.model.migration.MigrationRecord;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs migrations under faults; {@link Writes} checks safety. {@code -Dpraetor.migration.rounds=N} runs it longer. */
@Tag("slow")
final class MigrationSimulationTest {

    private static final int ROUNDS = Integer.getInteger("praetor.migration.rounds", 24);
    private static final List<Fault> FAULTS = List.of(Fault.values());

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void survivesAFaultAtEveryStepOfARoundTrip(Fault fault) {
        int step = 0;
        while (roundTripWithFault(fault, step)) {
            step++;
        }
        assertThat(step).isGreaterThan(50);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void survivesRandomFaultsDuringRepeatedRoundTrips(int servers) {
        for (int round = 0; round < ROUNDS; round++) {
            roundTripsWithRandomFaults(Seed.VALUE + round, servers, Defect.NONE);
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NONE", "NO_INSPECTION", "UNCOMMITTED_ENTRIES"})
    void detectsAMissingSafeguard(Defect defect) {
        Stream<String> violations = LongStream.range(0, 2_000).mapToObj(seed -> violation(seed, defect));
        assertThat(violations.anyMatch(
                        Set.of("an acknowledged write was lost", "two clusters accept writes")::contains))
                .isTrue();
    }

    /** Random faults rarely overwrite an entry that a standby has received, so this test provokes it. */
    @Test
    void detectsTheReplayOfUncommittedEntries() {
        takeOverAcrossAnElection(Defect.NONE);

        assertThatThrownBy(() -> takeOverAcrossAnElection(Defect.UNCOMMITTED_ENTRIES))
                .hasMessageContaining("an acknowledged write was lost");
    }

    private static void takeOverAcrossAnElection(Defect defect) {
        for (int seed = 0; seed < 10; seed++) {
            Simulation world = new Simulation(seed, 3, defect);
            world.copyMillis = 10_000;
            world.submit(Simulation.RUN);
            world.await("no copy", () -> world.replica.copies > 0);
            world.consul.stream()
                    .filter(ModelServer::isLeader)
                    .forEach(leader -> world.consul.forEach(server -> world.network.cut(leader.id, server.id, 5_000)));
            world.complete(Simulation.RUN);
            world.awaitWrite();
        }
    }

    /** Returns whether the round trip had that many steps. */
    private static boolean roundTripWithFault(Fault fault, int step) {
        Simulation simulation = new Simulation(Seed.VALUE * 1_000 + step, 3, Defect.NONE);
        AtomicLong steps = new AtomicLong();
        simulation.inject(() -> steps.getAndIncrement() == step ? fault : Fault.NONE);
        try {
            simulation.complete(Simulation.RUN);
            simulation.awaitWrite();
            simulation.attempt(Simulation.BACK);
            simulation.verifyRecovery();
        } catch (AssertionError violation) {
            throw new AssertionError("step " + step + ": " + violation.getMessage(), violation);
        }
        return steps.get() > step;
    }

    private static void roundTripsWithRandomFaults(long seed, int servers, Defect defect) {
        Simulation simulation = new Simulation(seed, servers, defect);
        Network network = simulation.network;
        List<Fault> kinds = Stream.generate(() -> network.pick(FAULTS)).limit(4).toList();
        simulation.replica.supported = seed % 4 != 0;
        int rarity = servers * network.pick(List.of(4, 12, 30));
        simulation.inject(() -> {
            // The two transitional phases are short, and have the most cases.
            boolean critical = simulation.record.phase().endsWith(MigrationRecord.SEALING)
                    && simulation.migration().status().error().isEmpty();
            return network.random.nextInt(critical ? rarity / 2 : rarity * 2) == 0 ? network.pick(kinds) : Fault.NONE;
        });
        try {
            for (int attempt = 0; attempt < 12; attempt++) {
                simulation.attempt(
                        simulation.record.phase().equals(MigrationRecord.ACTIVE) ? Simulation.BACK : Simulation.RUN);
                simulation.run(simulation.faultDuration());
            }
            simulation.verifyRecovery();
        } catch (AssertionError violation) {
            throw new AssertionError("seed " + seed + ": " + violation.getMessage(), violation);
        }
    }

    private static String violation(long seed, Defect defect) {
        try {
            roundTripsWithRandomFaults(seed, 3, defect);
            return "";
        } catch (AssertionError violation) {
            return String.valueOf(Objects.requireNonNull(violation.getCause()).getMessage());
        }
    }
}
