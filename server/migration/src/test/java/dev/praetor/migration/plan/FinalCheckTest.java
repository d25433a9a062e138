package dev.praetor.migration.plan;

import static dev.praetor.migration.plan.Simulation.BACK;
import static dev.praetor.migration.plan.Simulation.RUN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.migration.TakeoverCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FinalCheckTest {

    private final Simulation world = new Simulation(1, 3, Defect.NONE);

    private void runUntil(String step) {
        world.submit(RUN);
        world.await("no step " + step, () -> world.migration().status().step().equals(step));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsTheResultOfEitherMethodUntilTheHandback(boolean replay) {
        world.replica.supported = replay;
        TakeoverCheck equal = new TakeoverCheck("equal", "", "p0", "final.snap");

        assertThat(world.attempt(RUN).check()).isEqualTo(equal);
        world.strike(Fault.PRAETOR_CRASH);
        world.awaitConvergence();
        assertThat(world.migration().status().check()).isEqualTo(equal);
        assertThat(world.attempt(BACK).check()).isNull();
    }

    @Test
    void acceptsWritesButOverwritesNothingUntilTheSnapshotIsSaved() {
        world.copyMillis = 10_000;
        runUntil("verify");
        world.awaitWrite();
        world.run(5_000);

        assertThat(world.record.check()).isEqualTo(TakeoverCheck.STARTED);
        assertThat(world.installs).isZero();
        assertThat(world.attempt(RUN).check().result()).isEqualTo("equal");
        world.awaitConvergence();
    }

    @Test
    void reportsAStateThatWentWrongAfterTheProof() {
        runUntil("hold");
        world.state = world.state.setBit(10_000);
        world.replica.hasMistranslated = true;

        assertThat(world.attempt(RUN).check())
                .isEqualTo(new TakeoverCheck("different", "a write differs", "p0", "final.snap"));
    }

    @Test
    void usesAnotherServerIfOneFails() {
        runUntil("verify");
        world.consul.getFirst().stop();

        assertThat(world.attempt(RUN).check().result()).isEqualTo("equal");
    }

    @Test
    void reportsAFullDiskAndStillUpdatesConsulsServers() {
        world.diskFull = true;

        assertThat(world.attempt(RUN).check().describe())
                .contains("could not be checked", "No space left", "No snapshot was saved");
        world.awaitConvergence();
    }

    @Test
    void aNewLeaderReportsTheUnfinishedCheckAndItsSnapshot() {
        world.copyMillis = 5_000;
        runUntil("verify");
        world.await("no snapshot", () -> !world.record.check().snapshot().isEmpty());
        world.strike(Fault.PRAETOR_CRASH);
        world.awaitConvergence();

        assertThat(world.record.check().describe())
                .contains("could not be checked", "leader changed", "final.snap on p0");
    }
}
