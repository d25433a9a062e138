package dev.praetor.migration.plan;

import static dev.praetor.migration.plan.Simulation.BACK;
import static dev.praetor.migration.plan.Simulation.RUN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.migration.ConsulServerStatus;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationStatus;
import java.math.BigInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The behavior that an operator sees, on a simulated datacenter. */
final class MigrationTest {

    // Other seeds may add an election to a scenario.
    private final Simulation world = new Simulation(1, 3, Defect.NONE);

    @Test
    void reportsThePauseAndTheFollowers() {
        MigrationStatus status = world.attempt(RUN);

        assertThat(status.phase()).isEqualTo("active");
        assertThat(status.pauseMs()).isPositive();
        assertThat(status.consulServers()).hasSize(3).allMatch(ConsulServerStatus::following);
        assertThat(world.attempt(BACK).consulServers()).noneMatch(ConsulServerStatus::following);
    }

    @Test
    void dryRunsKeepThePhase() {
        MigrationStatus status = world.attempt(new MoveRequest(false, 4_000, true, false));
        assertThat(status.error()).isEmpty();
        assertThat(status.pauseMs()).isPositive();
        assertThat(world.record).isEqualTo(MigrationRecord.INITIAL);

        world.complete(RUN);
        assertThat(world.attempt(new MoveRequest(true, 4_000, true, false)).error())
                .isEmpty();
        assertThat(world.record.phase()).isEqualTo("active");
        world.awaitConvergence();
    }

    @ParameterizedTest
    @CsvSource({"false, standby", "true, active"})
    void forceOverridesTheRehearsalButNotTheMaximumPause(boolean back, String phase) {
        if (back) {
            world.complete(RUN);
        }
        assertThat(world.attempt(new MoveRequest(back, 2, false, false)).error())
                .contains("over two thirds of -max-pause (2 ms)");
        assertThat(world.attempt(new MoveRequest(back, 2, false, true)).error())
                .contains("the pause exceeded -max-pause");
        assertThat(world.record.phase()).isEqualTo(phase);
        world.verifyRecovery();
    }

    @Test
    void joinsTheSameOperationAndRejectsAnother() {
        assertThat(world.attempt(BACK).error()).isEmpty();
        world.submit(RUN);
        long now = world.network.now();

        assertThat(world.migration().submit(BACK, now)).isFalse();
        assertThat(world.migration().submit(new MoveRequest(false, 4_000, true, false), now))
                .isFalse();
        assertThat(world.migration().submit(RUN, now)).isTrue();
        assertThat(world.migration().takeCalls()).isEmpty();

        MigrationStatus first = world.attempt(RUN);
        assertThat(world.attempt(RUN)).isEqualTo(first);
    }

    @Test
    void doesNotFenceUnlessEveryServerResponds() {
        world.network.cut(Simulation.PRAETOR, "c2", 60_000);

        assertThat(world.attempt(RUN).error()).contains("c2: no response");
        assertThat(world.record).isEqualTo(MigrationRecord.INITIAL);
    }

    @Test
    void doesNotFenceWhileAServerIsBehind() {
        ModelServer stale =
                world.consul.stream().filter(ModelServer::isLeader).findFirst().orElseThrow();
        world.consul.forEach(server -> world.network.cut(stale.id, server.id, 600_000));
        world.awaitWrite();

        assertThat(world.attempt(RUN).error()).contains(stale.id + " has not caught up");
        assertThat(world.record).isEqualTo(MigrationRecord.INITIAL);
    }

    @Test
    void givesEveryLogAnEntryBeforeUnsealing() {
        world.complete(RUN);
        world.submit(BACK);
        world.await("no final snapshot", () -> world.record.phase().equals("unsealing"));

        assertThat(world.consul).allMatch(server -> server.log.stats().lastIndex() == world.record.index());
    }

    @Test
    void aLateAbortDoesNotDeposeConsulsNewLeader() {
        world.replica.supported = false;
        world.submit(RUN);
        world.await("no copy", () -> world.migration().status().step().equals("copy"));
        world.replaceLeader(30_000, 10_000);
        world.run(29_000);
        long term = world.consul.getFirst().log.last().term();
        assertThat(term).isGreaterThan(world.record.term());

        world.run(20_000);

        assertThat(world.consul).allMatch(server -> server.log.last().term() == term);
    }

    @Test
    void goesBackOnlyWithAMajority() {
        world.complete(RUN);
        world.consul.get(0).crash(10_000);
        world.consul.get(1).crash(60_000);
        assertThat(world.attempt(BACK).error()).contains("a majority of Consul's 3 servers must be following");
        world.awaitWrite();

        world.run(10_000);
        assertThat(world.attempt(BACK).phase()).isEqualTo("standby");
        assertThat(world.consul.get(0).log.voters()).containsExactlyInAnyOrder("c0", "c2");
        world.awaitConvergence();
    }

    @Test
    void sendsASnapshotBeforeAnyHeartbeatToAServerThatReturns() {
        world.complete(RUN);
        world.run(2_000);
        world.consul.getFirst().crash(10_000);
        world.run(9_000);
        BigInteger missed = world.state;
        BooleanSupplier following =
                () -> world.migration().status().consulServers().getFirst().following();
        assertThat(following.getAsBoolean()).isFalse();

        world.await("the server does not follow", following);

        assertThat(Writes.contains(world.consul.getFirst().log.state(), missed)).isTrue();
    }

    @Test
    void aNewLeaderRaisesTheTermAndKeepsTheFollowersCurrent() {
        world.complete(RUN);
        long term = world.record.term();

        world.strike(Fault.PRAETOR_CRASH);
        world.awaitConvergence();

        assertThat(world.consul).allMatch(server -> server.log.last().term() == term + 1_000);
        world.awaitConvergence();
    }

    @Test
    void aDelayedPeriodicSnapshotCannotReplaceTheFinalOne() {
        world.complete(RUN);
        world.awaitConvergence();
        ModelLog.Snapshot delayed = world.consul.getFirst().log.newestOnDisk();
        world.awaitWrite();
        world.submit(BACK);
        world.await("no final snapshot", () -> world.record.phase().equals("unsealing"));

        assertThat(world.consul)
                .noneMatch(
                        server -> server.install("p0", delayed.term(), delayed).success());
        world.verifyRecovery();
    }

    @Test
    void unsealsServersWhoseTermADelayedTimeoutNowRaised() {
        world.complete(RUN);
        world.submit(BACK);
        world.await("no final snapshot", () -> world.record.phase().equals("unsealing"));

        world.consul.forEach(ModelServer::timeoutNow);

        world.verifyRecovery();
    }

    @ParameterizedTest
    @CsvSource({"1000, 3", "3500, 2"})
    void aSlowServerKeepsItsVoteIfThePauseAllows(long installMillis, int voters) {
        world.complete(RUN);
        world.slowInstallMillis = installMillis;

        assertThat(world.attempt(BACK).phase()).isEqualTo("standby");
        assertThat(world.record.servers()).hasSize(voters);
    }
}
