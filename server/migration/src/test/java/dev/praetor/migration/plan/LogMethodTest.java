package dev.praetor.migration.plan;

import static dev.praetor.migration.plan.Simulation.RUN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationStatus;
import org.junit.jupiter.api.Test;

/** How a takeover chooses between following the log and the full copy, on a simulated datacenter. */
final class LogMethodTest {

    private static final MoveRequest DRY_RUN = new MoveRequest(false, 4_000, true, false);

    private Simulation world = new Simulation(1, 3, Defect.NONE);

    @Test
    void thePauseDoesNotIncludeACopy() {
        world.copyMillis = 100_000;

        MigrationStatus status = finish(RUN);

        assertThat(status.phase()).isEqualTo("active");
        assertThat(status.method()).isEqualTo("log");
        assertThat(status.copyMs()).isGreaterThan(100_000);
        assertThat(status.pauseMs()).isBetween(1L, 1_000L);
        assertThat(world.replica.copies).isOne();
        world.awaitWrite();
    }

    @Test
    void aDryRunIncludesTheProofAndStopsFollowing() {
        MigrationStatus status = finish(DRY_RUN);

        assertThat(status.methodReason()).startsWith("replaying Consul's log gave the same state");
        assertThat(world.record).isEqualTo(MigrationRecord.INITIAL);
        int received = world.feed.firstReceived.size();
        world.run(5_000);
        assertThat(world.feed.firstReceived).hasSize(received);
    }

    @Test
    void aFailedProofFallsBackToTheFullCopy() {
        world.copyMillis = 500;
        world.replica.mistranslated = _ -> true;

        MigrationStatus status = finish(RUN);

        assertThat(status.phase()).isEqualTo("active");
        assertThat(status.method()).isEqualTo("copy");
        assertThat(status.methodReason()).startsWith("replaying the log did not give Consul's state");
        world.awaitWrite();
    }

    @Test
    void theFallbackKeepsItsLimitAndSaysWhyItWasNeeded() {
        world.copyMillis = 3_000;
        world.replica.supported = false;

        assertThat(finish(RUN).error()).contains("over two thirds of -max-pause", "because a server is too old");
        assertThat(world.record).isEqualTo(MigrationRecord.INITIAL);
        assertThat(world.replica.copies).isEqualTo(2);
    }

    @Test
    void fallsBackIfTheLogNeverArrives() {
        world.submit(RUN);
        world.consul.forEach(server -> server.nonVoter = _ -> {});

        assertThat(finish(RUN).methodReason()).startsWith("Consul's leader did not send its log");
        assertThat(world.record.phase()).isEqualTo("active");
    }

    @Test
    void copiesAgainBeforePausingAfterAnUntranslatedEntry() {
        world.submit(RUN);
        awaitStep("catch-up");
        world.strike(Fault.UNTRANSLATED_ENTRY);
        awaitStep("rehearse");
        assertThat(world.record).isEqualTo(MigrationRecord.INITIAL);

        assertThat(finish(RUN).method()).isEqualTo("log");
        assertThat(world.record.phase()).isEqualTo("active");
        world.awaitWrite();
    }

    @Test
    void givesUpOnALogThatIsAlwaysUntranslated() {
        world.copyMillis = 500;
        for (int write = 0; write < 10_000; write++) {
            world.replica.untranslated.add(write);
        }

        MigrationStatus status = finish(RUN);

        assertThat(status.phase()).isEqualTo("active");
        assertThat(status.methodReason()).contains("after any of 5 copies");
        world.awaitWrite();
    }

    @Test
    void anUntranslatedTailReturnsControlAndTriesAgain() {
        world.holdMillis = 500;
        world.submit(RUN);
        awaitStep("hold");
        world.strike(Fault.UNTRANSLATED_ENTRY);
        awaitStep("elect");
        assertThat(world.migration().status().error()).isEqualTo("an entry cannot be replayed; trying again");
        world.awaitWrite();

        assertThat(finish(RUN).method()).isEqualTo("log");
        assertThat(world.record.phase()).isEqualTo("active");
        world.awaitWrite();
    }

    @Test
    void fallsBackAfterThreeShortTails() {
        // A single server has no elections that could end a pause for another reason.
        world = new Simulation(1, 1, Defect.NONE);
        world.holdMillis = 500;
        world.submit(RUN);
        for (int pause = 0; pause < 3; pause++) {
            awaitStep("hold");
            world.consul.forEach(server -> server.nonVoter = _ -> {});
            world.consul.forEach(ModelServer::write);
            awaitStep("elect");
            world.consul.forEach(server -> server.nonVoter = world.feed::replicate);
        }

        MigrationStatus status = finish(RUN);

        assertThat(status.phase()).isEqualTo("active");
        assertThat(status.methodReason()).contains("unusable in 3 pauses", "did not arrive");
        world.awaitWrite();
    }

    @Test
    void aLongCopyEndsWhenItsServerStopsResponding() {
        world.copyMillis = 1_000_000;
        world.submit(RUN);
        awaitStep("rehearse");
        world.run(100_000);
        world.network.cut(Simulation.PRAETOR, "c0", 100_000);

        assertThat(world.attempt(RUN).error()).startsWith("could not copy the snapshot of c0: no response");
    }

    private void awaitStep(String step) {
        world.await("no step " + step, () -> world.migration().status().step().equals(step));
    }

    private MigrationStatus finish(MoveRequest move) {
        world.submit(move);
        assertThat(world.network.runUntil(600_000, () -> !world.migration().isBusy()))
                .isTrue();
        return world.migration().result();
    }
}
