package dev.praetor.agent.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DnsAccessTest {

    @Test
    void newAgentOfALargeFleetPollsSoonAndThenAtTheFleetsRate() {
        assertThat(Stream.iterate(Duration.ZERO, previous -> DnsAccess.nextInterval(previous, 2000))
                        .skip(1)
                        .limit(8)
                        .map(Duration::toSeconds))
                .containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 41L, 41L);
    }
}
