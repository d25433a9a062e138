package dev.praetor.consensus.jraft.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RejectionLogTest {

    private final RejectionLog log = new RejectionLog();

    @Test
    void reasonsThatDifferOnlyInANumberShareTheLimit() {
        assertThat(log.isDue("from s1", "frame of 900 bytes is too large", 0)).isTrue();
        assertThat(log.isDue("from s1", "frame of 12345 bytes is too large", 1)).isFalse();
        assertThat(log.isDue("from s2", "frame of 900 bytes is too large", 2)).isTrue();
        assertThat(log.isDue(
                        "from s1",
                        "frame of 7 bytes is too large",
                        Duration.ofSeconds(10).toNanos()))
                .isTrue();
    }

    @Test
    void inventedPeersCannotFloodTheLog() {
        assertThat(IntStream.range(0, 1000).filter(peer -> log.isDue("from " + peer, "unknown", 0)))
                .hasSize(100);
    }
}
