package dev.praetor.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The values of {@code raft.leader.lastContact}, with heartbeats 250 time units apart. */
class FollowerWaitTest {

    private static final Duration TIMEOUT = Duration.ofNanos(750);

    private final FollowerWait wait = new FollowerWait();

    @Test
    void excludesTheIdleTimeBetweenHeartbeats() {
        assertThat(wait.responded(0, 2, TIMEOUT)).isEqualTo(2);
        assertThat(wait.responded(252, 255, TIMEOUT)).isEqualTo(3);
        assertThat(wait.responded(505, 905, TIMEOUT)).isEqualTo(400);
    }

    @Test
    void growsUntilTheFollowerResponds() {
        assertThat(wait.failed(0, 750, TIMEOUT)).isEqualTo(750);
        assertThat(wait.failed(1000, 1001, TIMEOUT)).isEqualTo(1001);
        assertThat(wait.responded(1251, 1253, TIMEOUT)).isEqualTo(1253);
        assertThat(wait.responded(1503, 1505, TIMEOUT)).isEqualTo(2);
    }

    @Test
    void forgetsFailuresOfAnEarlierTerm() {
        wait.failed(0, 750, TIMEOUT);
        assertThat(wait.responded(60_000, 60_002, TIMEOUT)).isEqualTo(2);
    }
}
