package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Leadership;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.server.StorageReports;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StallPlanTest {
    private static final StorageReport WORKING = StorageReports.disk(500, false);

    private Duration pending = Duration.ofSeconds(4);

    /** Returns the view of the stalled server a, while the disk of b works. */
    private StallPlan plan(String leader, @Nullable StorageReport third) {
        RaftPosition position = new RaftPosition("x", 2, 9, List.of("a", "b", "c"), List.of(), List.of(), leader, null);
        return StallPlan.of(
                "a",
                position,
                pending,
                List.of(
                        new ServerStatus("b", "b", false, position, "1.0", 0, 50, 100, 0, 0, null, 0, WORKING),
                        new ServerStatus("c", "c", false, position, "1.0", 0, 50, 100, 0, 0, null, 0, third)));
    }

    @Test
    void exitNeedsAnotherLeader() {
        assertThat(plan("a", WORKING).successors()).hasSize(2);
        assertThat(plan("a", WORKING).mayExit()).isFalse();
        assertThat(plan("b", WORKING).mayExit()).isTrue();
    }

    @Test
    void serversThatAreAboutToStallOrUnderRepairDoNotCount() {
        assertThat(plan("b", StorageReports.disk(3000, false)).successors()).isEmpty();
        assertThat(plan("b", StorageReports.CATCHING_UP).successors()).isEmpty();
    }

    @Test
    void slowServersGetRequestsButNoElection() {
        assertThat(plan("b", StorageReports.SLOW)).isEqualTo(new StallPlan(List.of(), null, false));
        pending = Duration.ofSeconds(6);
        assertThat(plan("b", StorageReports.SLOW))
                .isEqualTo(new StallPlan(List.of(), new Leadership(2, "b", false), false));
        assertThat(plan("b", StorageReports.STALLED).leader()).isNull();
    }

    @Test
    void aLeaderThatCannotCommitAllowsNoExit() {
        assertThat(plan("c", StorageReports.COMMIT_STUCK).mayExit()).isFalse();
    }

    @Test
    void anEarlierReleaseTakesOverButProvesNothing() {
        assertThat(plan("c", null).leader()).isEqualTo(new Leadership(2, "c", false));
        assertThat(plan("c", null).mayExit()).isFalse();
    }
}
