package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Leadership;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.StorageReport;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WorkingQuorumTest {
    private static final StorageReport WORKING = new StorageReport(false, 500, false, false, "", List.of(), "");

    /** Returns the view of the stalled server a, while the disk of b works. */
    private static WorkingQuorum quorum(String leader, @Nullable StorageReport third) {
        RaftPosition position = new RaftPosition("x", 2, 9, List.of("a", "b", "c"), List.of(), List.of(), leader, null);
        return WorkingQuorum.of(
                "a",
                position,
                List.of(
                        new ServerStatus("b", "b", false, position, "1.0", 0, 50, 100, 0, 0, null, 0, WORKING),
                        new ServerStatus("c", "c", false, position, "1.0", 0, 50, 100, 0, 0, null, 0, third)));
    }

    @Test
    void exitNeedsAnotherLeader() {
        assertThat(quorum("a", WORKING).voters()).hasSize(2);
        assertThat(quorum("a", WORKING).isProven()).isFalse();
        assertThat(quorum("b", WORKING).isProven()).isTrue();
    }

    @Test
    void serversThatAreAboutToStallOrUnderRepairDoNotCount() {
        assertThat(quorum("b", new StorageReport(false, 3000, false, false, "", List.of(), ""))
                        .voters())
                .isEmpty();
        assertThat(quorum("b", new StorageReport(false, 0, false, true, "", List.of(), ""))
                        .voters())
                .isEmpty();
    }

    @Test
    void anEarlierReleaseTakesOverButProvesNothing() {
        assertThat(quorum("c", null).leader()).isEqualTo(new Leadership(2, "c", false));
        assertThat(quorum("c", null).isProven()).isFalse();
    }
}
