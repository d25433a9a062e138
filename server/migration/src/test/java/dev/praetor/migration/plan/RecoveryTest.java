package dev.praetor.migration.plan;

import static dev.praetor.migration.plan.Simulation.BACK;
import static dev.praetor.migration.plan.Simulation.RUN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.build.SeedSource;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator recovers Consul by hand, or forces the end of a switch, on a simulated datacenter. */
final class RecoveryTest {

    private static final long FOREVER = Integer.MAX_VALUE;
    private static final List<Fault> MESSAGE_FAULTS =
            List.of(Fault.REQUEST_LOST, Fault.RESPONSE_LOST, Fault.REQUEST_DELAYED, Fault.PRAETOR_FROZEN);

    @ParameterizedTest
    @SeedSource(count = 12)
    void aRestartedPraetorNeitherWritesNorOverwrites(long seed) {
        Simulation world = active(seed, Defect.NONE);
        world.stopPraetor();
        ModelServer survivor = reviveConsul(world);
        awaitOwnWrite(world);
        BigInteger before = world.state;
        long term = world.record.term();

        world.startPraetor();
        world.run(10_000);

        assertThat(world.record.phase()).isEqualTo("conflict");
        assertThat(world.record.term()).isEqualTo(term);
        assertThat(world.state).isEqualTo(before);
        assertThat(world.attempt(BACK).error()).contains("praetor migrate resolve");
        assertThat(world.attempt(RUN).error()).contains("praetor migrate resolve");
        assertKeepsItsWrites(world, survivor);
    }

    @ParameterizedTest
    @SeedSource(count = 40)
    void aRecoveryAtAnyMomentKeepsConsulsWritesUntilTheOperatorDecides(long seed) {
        Simulation world = active(seed, Defect.NONE);
        Network network = world.network;
        world.inject(() -> network.random.nextInt(15) == 0 ? network.pick(MESSAGE_FAULTS) : Fault.NONE);
        world.run(network.random.nextInt(6_000));
        world.writes.split();
        ModelServer survivor = recoverAlone(world);
        world.run(20_000);
        world.inject(() -> Fault.NONE);
        world.run(30_000);

        if (world.writes.consulsOwn().signum() > 0) {
            assertThat(world.record.phase()).isEqualTo("conflict");
            assertKeepsItsWrites(world, survivor);
        }
        if (world.record.phase().equals("conflict")) {
            keep(world, network.random.nextBoolean() || !survivor.isLeader(), survivor);
        }
    }

    @Test
    void withoutTheInspectionConsulsWritesAreLost() {
        Simulation world = active(1, Defect.NO_INSPECTION);
        world.stopPraetor();
        world.writes.split();
        ModelServer survivor = recoverAlone(world);
        awaitOwnWrite(world);

        world.startPraetor();
        world.run(10_000);

        assertThat(Writes.contains(survivor.log.state(), world.writes.consulsOwn()))
                .isFalse();
    }

    @Test
    void backLooksBeforeItSends() {
        Simulation world = active(1, Defect.NONE);
        world.writes.split();
        ModelServer stray = world.consul.getFirst();
        isolate(world, stray);
        stray.recover(List.of(stray.id));

        assertThat(world.attempt(BACK).error()).contains("c0 was recovered with peers.json");
        assertThat(world.record.phase()).isEqualTo("conflict");
    }

    @Test
    void aServerWithoutDataIsNoConflict() {
        Simulation world = active(1, Defect.NONE);

        world.consul.getFirst().wipe(List.of());

        world.awaitConvergence();
        world.verifyRecovery();
    }

    @Test
    void aServerThatMissedTheSealIsNoConflict() {
        Simulation world = new Simulation(1, 3, Defect.NONE);
        world.submit(RUN);
        world.await("no copy", () -> world.record.phase().equals("sealing"));
        world.network.cut(Simulation.PRAETOR, "c2", 30_000);
        world.run(29_000);
        assertThat(world.consul.get(2).log.voters()).hasSize(3);

        world.awaitConvergence();

        assertThat(world.consul.get(2).log.voters()).containsExactly("p0");
        world.verifyRecovery();
    }

    @ParameterizedTest
    @CsvSource({"sealing, true", "sealing, false", "unsealing, true", "unsealing, false"})
    void theOperatorEndsASwitchThatHasLostConsulsMajority(String phase, boolean keepPraetor) {
        for (int round = 0; round < 5; round++) {
            Simulation world = new Simulation(Seed.VALUE + round, 3, Defect.NONE);
            if (phase.equals("unsealing")) {
                world.complete(RUN);
                world.awaitWrite();
            }
            world.submit(phase.equals("sealing") ? RUN : BACK);
            world.await("no switch", () -> world.record.phase().equals(phase));
            world.consul.stream().skip(1).forEach(ModelServer::stop);
            world.run(20_000);
            assertThat(world.migration().status().error()).contains("praetor migrate resolve");
            assertThat(world.resolve(false)).contains("no Consul server is a leader");
            world.run(5_000);
            assertThat(world.record.phase()).isEqualTo(phase);
            assertThat(world.migration().isBusy()).isTrue();
            BigInteger acknowledged = world.writes.acknowledged();
            world.writes.split();

            ModelServer survivor = world.consul.getFirst();
            if (!keepPraetor) {
                survivor.recover(List.of(survivor.id));
                awaitOwnWrite(world);
                world.run(5_000);
            }
            keep(world, keepPraetor, survivor);

            if (keepPraetor || phase.equals("unsealing")) {
                assertThat(Writes.contains(world.state, acknowledged)).isTrue();
            }
        }
    }

    @ParameterizedTest
    @SeedSource(count = 20)
    void aMajorityThatWasGivenUpReturnsAndKeepsItsWrites(long seed) {
        Simulation world = new Simulation(seed, 3, Defect.NONE);
        Network network = world.network;
        world.submit(RUN);
        world.await("no copy", () -> world.record.phase().equals("sealing"));
        List<ModelServer> lost = world.consul.subList(1, 3);
        lost.forEach(ModelServer::stop);
        BigInteger acknowledged = world.writes.acknowledged();
        world.writes.split();
        world.inject(() -> network.random.nextInt(8) == 0 ? network.pick(MESSAGE_FAULTS) : Fault.NONE);
        for (int attempt = 0; !world.record.phase().equals("active"); attempt++) {
            assertThat(attempt).isLessThan(100);
            world.run(1_000);
            world.resolve(true);
        }
        world.inject(() -> Fault.NONE);
        world.run(30_000);
        assertThat(Writes.contains(world.state, acknowledged)).isTrue();

        isolate(world, world.consul.getFirst());
        lost.forEach(server -> network.cut(Simulation.PRAETOR, server.id, 30_000));
        lost.forEach(ModelServer::start);
        world.run(40_000);

        assertThat(world.writes.consulsOwn().signum()).isPositive();
        assertThat(world.record.phase()).isEqualTo("conflict");
        assertKeepsItsWrites(world, lost.getFirst());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refusesToResolveWhileOneSideIsInCharge(boolean keepPraetor) {
        Simulation world = new Simulation(1, 3, Defect.NONE);
        assertThat(world.resolve(keepPraetor)).contains("nothing to resolve in the phase standby");
        world.complete(RUN);
        assertThat(world.resolve(keepPraetor)).contains("nothing to resolve in the phase active");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "rehearse", "copy", "unseal"})
    void backDoesNotWaitForAFrozenServer(String step) {
        Simulation world = active(1, Defect.NONE);
        world.submit(new MoveRequest(true, 60_000, false, false));
        world.await("no step", () -> world.migration().status().step().equals(step));
        long frozenAt = world.network.now();
        world.network.cut(Simulation.PRAETOR, "c2", FOREVER);

        world.await("no handback", () -> !world.migration().isBusy());

        assertThat(world.record.phase()).isEqualTo("standby");
        assertThat(world.record.pauseMs()).isLessThan(2_500);
        assertThat(world.network.now() - frozenAt).isLessThan(6_000);
        world.awaitConvergence();
    }

    @Test
    void followersLagByAFewSecondsAlthoughOneIsFrozen() {
        Simulation world = active(1, Defect.NONE);
        world.network.cut(Simulation.PRAETOR, "c2", FOREVER);
        int installs = world.installs;

        for (int round = 0; round < 15; round++) {
            BigInteger written = world.state;
            world.run(4_000);
            assertThat(world.consul.subList(0, 2)).allMatch(server -> Writes.contains(server.log.state(), written));
        }

        // Each of the two servers rests for at least two seconds.
        assertThat(world.installs - installs).isLessThanOrEqualTo(61);
    }

    private static Simulation active(long seed, Defect defect) {
        Simulation world = new Simulation(seed, 3, defect);
        world.complete(RUN);
        world.awaitConvergence();
        return world;
    }

    /** Recovers one server or all of them, or bootstraps one again. */
    private static ModelServer reviveConsul(Simulation world) {
        world.writes.split();
        int method = world.network.random.nextInt(3);
        if (method == 0) {
            List<String> ids = world.consul.stream().map(server -> server.id).toList();
            world.consul.forEach(server -> server.recover(ids));
            return world.consul.getFirst();
        }
        ModelServer survivor = recoverAlone(world);
        if (method == 1) {
            survivor.wipe(List.of(survivor.id));
        }
        return survivor;
    }

    private static ModelServer recoverAlone(Simulation world) {
        ModelServer survivor = world.network.pick(world.consul);
        world.consul.forEach(ModelServer::stop);
        survivor.recover(List.of(survivor.id));
        return survivor;
    }

    private static void isolate(Simulation world, ModelServer server) {
        world.consul.forEach(other -> world.network.cut(server.id, other.id, FOREVER));
    }

    private static void awaitOwnWrite(Simulation world) {
        world.await("Consul accepts no write", () -> world.writes.consulsOwn().signum() > 0);
    }

    private static void assertKeepsItsWrites(Simulation world, ModelServer server) {
        BigInteger own = world.writes.consulsOwn();
        world.await("Consul lost a write", () -> Writes.contains(server.log.state(), own));
    }

    /** Resolves, replaces the lost servers, and checks that the guarantees hold again. */
    private static void keep(Simulation world, boolean praetor, ModelServer survivor) {
        String phase = praetor ? "active" : "standby";
        if (!world.record.phase().equals(phase)) {
            assertThat(world.resolve(praetor)).isEmpty();
        }
        assertThat(world.record.phase()).isEqualTo(phase);
        world.writes.rejoin(praetor ? world.state : survivor.log.state());
        world.consul.stream().filter(server -> !server.isUp()).forEach(server -> server.wipe(List.of()));
        world.awaitConvergence();
        world.run(5_000);
        world.verifyRecovery();
    }
}
