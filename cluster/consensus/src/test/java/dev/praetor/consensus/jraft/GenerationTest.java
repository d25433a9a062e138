package dev.praetor.consensus.jraft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GenerationTest {
    @Test
    void suspectsAPauseOnlyIfTheProcessDidNotRun(@TempDir Path directory) {
        FatalErrorHandler fatal = (message, cause) -> {
            throw new AssertionError(message, cause);
        };
        JRaftSettings settings = new JRaftSettings(
                new Member("a", "", true), List.of(), directory, Duration.ofSeconds(3), Duration.ofHours(1), 1, true);
        Generation generation = new Generation(settings, false, null, () -> 0, fatal);
        generation.allowElections();
        assertThat(generation.allows(RaftMessage.VOTE, 0)).isTrue();
        for (int second = 1; second <= 15; second++) {
            generation.tick(SECONDS.toNanos(second));
        }
        assertThat(generation.allows(RaftMessage.VOTE, SECONDS.toNanos(15))).isTrue();

        generation.tick(SECONDS.toNanos(21));
        assertThat(generation.allows(RaftMessage.VOTE, SECONDS.toNanos(21))).isFalse();
    }
}
