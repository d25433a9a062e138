package dev.praetor.server.failing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.time.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class FailuresTest {
    private final ManualClock clock = new ManualClock();
    private boolean isLeader = true;
    private final FailingEntries all = new FailingEntries(clock, () -> isLeader);
    private final Failures failures = all.of("test");

    private void fail(String key, long version) {
        failures.failed(key, version, Subject.node(key), "x".repeat(10_000));
    }

    @Test
    void backsOffUntilAnotherEntryOrVersionFails() {
        List<Long> delays = new ArrayList<>();
        for (int attempt = 0; attempt < 7; attempt++) {
            fail("a", 1);
            assertThat(failures.startRetry()).isFalse();
            delays.add(failures.untilRetry().toSeconds());
            clock.advance(failures.untilRetry());
            assertThat(failures.startRetry()).isTrue();
        }
        assertThat(delays).containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L);

        assertThat(failures.contains("a", 2)).isFalse();
        fail("a", 2);
        assertThat(failures.untilRetry()).hasSeconds(1);
    }

    @Test
    void blamesNoEntryForAWriteThatALostLeadershipEnds() {
        List<String> log = new CopyOnWriteArrayList<>();
        try (LogSystem.Attachment _ =
                LogSystem.current().attach(Level.WARN, LogFormat.TEXT, line -> log.add(new String(line, UTF_8)))) {
            isLeader = false;
            fail("a", 1);
            assertThat(failures.untilRetry())
                    .as("the task must not spin until it stops")
                    .hasSeconds(1);
            clock.advance(Duration.ofMinutes(1));
            assertThat(all.lasting()).isEmpty();
            assertThat(log).noneMatch(line -> line.contains("test failed for an entry"));

            isLeader = true;
            fail("a", 1);
            assertThat(log).anyMatch(line -> line.contains("test failed for an entry"));
            assertThat(all.lasting()).isEmpty();
            clock.advance(Duration.ofSeconds(5));
            assertThat(all.lasting()).hasSize(1);
        }
    }

    @Test
    void reportsOnlyLastingFailuresWithinItsLimits() {
        String name = "n".repeat(1000);
        IntStream.range(0, Failures.MAX_ENTRIES + 10).forEach(number -> fail(name + number, 0));
        assertThat(all.lasting()).isEmpty();

        clock.advance(Duration.ofSeconds(5));
        assertThat(all.lasting())
                .hasSize(Failures.MAX_ENTRIES)
                .allMatch(each ->
                        each.error().length() + each.subject().description().length() < 600);

        failures.retain(List.of(name + 7));
        assertThat(all.lasting()).hasSize(1);
        failures.remove(name + 7);
        assertThat(all.lasting()).isEmpty();
    }
}
