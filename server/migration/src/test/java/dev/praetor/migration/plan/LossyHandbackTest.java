package dev.praetor.migration.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LossyHandbackTest {
    private static final MoveRequest BACK = new MoveRequest(true, 4_000, false, true);

    @ParameterizedTest
    @ValueSource(strings = {"check", "hold"})
    void staysInChargeWhileConsulLacksPartOfTheState(String step) {
        Simulation world = new Simulation(1, 3, Defect.NONE);
        world.complete(new MoveRequest(false, 4_000, false, false));
        world.submit(BACK);
        world.await("no step " + step, () -> world.migration().status().step().equals(step));
        world.losses = "Consul 1.15 does not support jwt-provider";

        assertThat(world.attempt(BACK).error()).contains(world.losses, "Praetor is still in charge");
        assertThat(world.record.phase()).isEqualTo("active");
        world.awaitWrite();
        world.awaitConvergence();

        world.losses = "";
        assertThat(world.attempt(BACK).phase()).isEqualTo("standby");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "hold"})
    void staysInChargeWhileAnAgentHasNoGossip(String step) {
        Simulation world = new Simulation(1, 3, Defect.NONE);
        world.complete(new MoveRequest(false, 4_000, false, false));
        world.submit(BACK);
        world.await("no step " + step, () -> world.migration().status().step().equals(step));
        world.agentsWithoutGossip = "edge-1";
        assertThat(world.attempt(BACK).error()).contains("without gossip (edge-1)", "Praetor is still in charge");
        world.awaitWrite();
        world.awaitConvergence();

        world.agentsWithoutGossip = "";
        assertThat(world.attempt(BACK).phase()).isEqualTo("standby");
    }
}
